"""A session of fsspec's s3fs: files of each size, and the other calls of a file system."""

from collections.abc import Iterator
from pathlib import Path

from s3fs import S3FileSystem
from samples import PART_BYTES, pieces, round_trips
from steps import refused, step, unique_bucket

BUCKET = unique_bucket()
TEXT = f"{BUCKET}/folder/a b+ü.txt"
s3 = S3FileSystem(use_listings_cache=False)


def part_bytes(file: Path) -> int:
    """A file keeps the default part size if it is large enough to have several such parts."""
    default: int = s3.default_block_size
    return default if file.stat().st_size > default else PART_BYTES


def put_file(key: str, file: Path) -> None:
    s3.put_file(str(file), f"{BUCKET}/{key}", chunksize=part_bytes(file))


def write_stream(key: str, file: Path) -> None:
    with s3.open(f"{BUCKET}/{key}", "wb", block_size=part_bytes(file)) as stream:
        stream.writelines(pieces(file))


def download(key: str) -> Iterator[bytes]:
    with s3.open(f"{BUCKET}/{key}") as stream:
        while piece := stream.read(1 << 20):
            yield piece


def written(mode: str, content: bytes) -> object:
    with s3.open(TEXT, mode) as stream:
        stream.write(content)
    return s3.cat_file(TEXT)


def moved() -> object:
    s3.mv(TEXT, f"{BUCKET}/moved.txt")
    return s3.glob(f"{BUCKET}/**/*.txt")


def removed() -> bool:
    s3.rm(BUCKET, recursive=True)
    return not s3.exists(BUCKET)


s3.mkdir(BUCKET)
round_trips({"put_file": put_file, "write to a stream": write_stream}, download)
step("write", lambda: written("wb", b"one"), b"one")
step("append", lambda: written("ab", b" two"), b"one two")
refused("create of an existing file", lambda: written("xb", b"other"), "FileExistsError")
step("range", lambda: s3.cat_file(TEXT, start=2, end=5), b"e t")
step("mv, glob", moved, [f"{BUCKET}/moved.txt"])
step("rm of the bucket", removed)
