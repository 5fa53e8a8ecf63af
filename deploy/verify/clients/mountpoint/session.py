"""A session of Mountpoint's S3 client with a directory bucket."""

import os
from collections.abc import Iterable

from s3torchconnectorclient._mountpoint_s3_client import MountpointS3Client
from samples import PART_BYTES, pieces, round_trips
from steps import DOMAIN, LAB_BUCKET, PROXIED, SCHEME, refused, step

BUCKET = LAB_BUCKET if PROXIED else "mountpoint--zone1-az1--x-s3"
LARGE = os.urandom(9_000_000)
client = MountpointS3Client("us-east-1", endpoint=None if PROXIED else f"{SCHEME}://{DOMAIN}:9000", part_size=PART_BYTES)


def read(key: str, start: int | None = None, end: int | None = None) -> bytes:
    return b"".join(client.get_object(BUCKET, key, start, end))


def write(key: str, content: Iterable[bytes]) -> None:
    stream = client.put_object(BUCKET, key)
    for piece in content:
        stream.write(piece)
    stream.close()


def written(key: str, content: bytes) -> bool:
    write(key, [content])
    return read(key) == content


def keys() -> list[str]:
    return sorted(found.key for page in client.list_objects(BUCKET, "mountpoint/", "", 1) for found in page.object_info)


def deleted() -> list[str]:
    client.delete_object(BUCKET, "mountpoint/large")
    return keys()


step("write and read", lambda: written("mountpoint/a b+ü", b"small"))
step("write and read in parts", lambda: written("mountpoint/large", LARGE))
step("range", lambda: read("mountpoint/large", 8_000_000, 8_500_000) == LARGE[8_000_000:8_500_000])
step("head", lambda: client.head_object(BUCKET, "mountpoint/large").size, len(LARGE))
step("list in pages", keys, ["mountpoint/a b+ü", "mountpoint/large"])
step("delete", deleted, ["mountpoint/a b+ü"])
if not PROXIED:
    at_address = MountpointS3Client("us-east-1", endpoint=f"{SCHEME}://127.0.0.1:9000")
    refused("an IP address is refused", lambda: at_address.head_object(BUCKET, "mountpoint/a b+ü"), "CREATE_SESSION_FAILED")
    round_trips({"write to a stream": lambda key, file: write(key, pieces(file))}, lambda key: client.get_object(BUCKET, key))
