"""A session of aiobotocore with objects of each size. Over HTTPS, its HTTP chunks are just above 1 MiB."""

import asyncio
import threading
from collections.abc import Coroutine, Iterator
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

from aiobotocore.config import AioConfig
from aiobotocore.session import get_session
from busy_retries import NO_RETRIES, retry_when_busy
from samples import PART_BYTES, piped, round_trips
from steps import refused, unique_bucket

BUCKET = unique_bucket()
loop = asyncio.new_event_loop()
threading.Thread(target=loop.run_forever, daemon=True).start()


def wait(call: Coroutine[Any, Any, Any]) -> Any:
    return asyncio.run_coroutine_threadsafe(call, loop).result()


resources = AsyncExitStack()
config = AioConfig(retries=NO_RETRIES)
client = wait(resources.enter_async_context(get_session().create_client("s3", config=config)))
retry_when_busy(client)


def put_file(key: str, file: Path) -> None:
    with file.open("rb") as body:
        wait(client.put_object(Bucket=BUCKET, Key=key, Body=body))


def upload_stream(key: str, file: Path) -> None:
    """aiobotocore has no transfer manager, so a program cuts a stream of unknown length into parts itself."""
    upload = {"Bucket": BUCKET, "Key": key}
    upload["UploadId"] = wait(client.create_multipart_upload(**upload))["UploadId"]
    parts = []
    with piped(file) as stream:
        for number, body in enumerate(iter(lambda: stream.read(PART_BYTES), b""), start=1):
            parts.append({"PartNumber": number, "ETag": wait(client.upload_part(**upload, PartNumber=number, Body=body))["ETag"]})
    wait(client.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts}))


def download(key: str) -> Iterator[bytes]:
    body = wait(client.get_object(Bucket=BUCKET, Key=key))["Body"]
    while piece := wait(body.read(1 << 20)):
        yield piece


refused("put_object without a bucket", lambda: wait(client.put_object(Bucket=BUCKET, Key="k", Body=bytes(2 << 20))), "NoSuchBucket")
wait(client.create_bucket(Bucket=BUCKET))
round_trips({"put_object of a file": put_file, "upload_part of a stream": upload_stream}, download)
for stored in wait(client.list_objects_v2(Bucket=BUCKET)).get("Contents", []):
    wait(client.delete_object(Bucket=BUCKET, Key=stored["Key"]))
wait(client.delete_bucket(Bucket=BUCKET))
wait(resources.aclose())
