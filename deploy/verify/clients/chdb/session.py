"""A session of chdb with a directory bucket."""

from pathlib import Path

from chdb.session import Session
from samples import round_trips
from steps import PROXIED, SCHEME, ZONAL_HOST, refused, step

BUCKET = "chdb--zone1-az1--x-s3"
URL = f"https://{ZONAL_HOST}" if PROXIED else f"{SCHEME}://{BUCKET}.s3express-zone1-az1.localhost:9000"
database = Session(":memory:?config-file=clickhouse.xml")


def total(url: str) -> int:
    return int(str(database.query(f"SELECT sum(number) FROM s3('{url}')", "CSV")))


def written(url: str, rows: int, settings: str = "") -> int:
    database.query(f"INSERT INTO FUNCTION s3('{url}') SELECT number, randomString(1000) AS text FROM numbers({rows}) {settings}")
    return total(url)


def insert_file(key: str, file: Path) -> None:
    settings = "SETTINGS s3_max_single_part_upload_size = 5242880, s3_strict_upload_part_size = 5242880"
    database.query(f"INSERT INTO FUNCTION s3('{URL}/{key}', 'RawBLOB') SELECT * FROM file('{file}', 'RawBLOB') {settings}")


def download(key: str) -> list[bytes]:
    return [database.query(f"SELECT * FROM s3('{URL}/{key}', 'RawBLOB')", "RawBLOB").bytes()]


IN_PARTS = "SETTINGS s3_max_single_part_upload_size = 1, s3_min_upload_part_size = 5242880"
step("write and read Parquet", lambda: written(f"{URL}/chdb/small.parquet", 10), 45)
step("write and read in parts", lambda: written(f"{URL}/chdb/large.parquet", 7000, IN_PARTS), 24_496_500)
step("read by a pattern", lambda: total(f"{URL}/chdb/*.parquet"), 24_496_545)
if not PROXIED:
    refused("an IP address names the remedy", lambda: written(f"{SCHEME}://127.0.0.1:9000/{BUCKET}/k.parquet", 1), "zonal host name")
    round_trips({"insert of a file": insert_file}, download, at_once=1)
