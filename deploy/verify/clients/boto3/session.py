"""A session of boto3 with objects of each size."""

from pathlib import Path

import boto3
from boto3.s3.transfer import TransferConfig
from botocore.config import Config
from busy_retries import NO_RETRIES, retry_when_busy
from samples import PART_BYTES, piped, round_trips
from steps import unique_bucket

IN_PARTS = TransferConfig(multipart_threshold=PART_BYTES, multipart_chunksize=PART_BYTES)
s3 = boto3.resource("s3", config=Config(retries=NO_RETRIES))
client = s3.meta.client
retry_when_busy(client)
bucket = s3.create_bucket(Bucket=unique_bucket())


def put_file(key: str, file: Path) -> None:
    with file.open("rb") as body:
        client.put_object(Bucket=bucket.name, Key=key, Body=body)


def upload_stream(key: str, file: Path) -> None:
    with piped(file) as stream:
        client.upload_fileobj(stream, bucket.name, key, Config=IN_PARTS)


round_trips(
    {"put_object of a file": put_file, "upload_fileobj of a stream": upload_stream},
    lambda key: client.get_object(Bucket=bucket.name, Key=key)["Body"].iter_chunks(1 << 20),
)
bucket.objects.delete()
bucket.delete()
