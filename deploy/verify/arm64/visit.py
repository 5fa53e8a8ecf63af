"""The client of check-arm64: writes objects and a signature, and checks them with those of earlier visits.

Usage: visit.py FILE. The file lists what has been written.
"""

import hashlib
import json
import os
import sys
from pathlib import Path
from typing import Any

import boto3
from botocore.config import Config

DIRECTORY_BUCKET = "fast--zone1-az1--x-s3"
CUSTOMER_KEY = {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32}
MODES = {
    "sse-s3": ("general", {}),
    "sse-kms": ("general", {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": "alias/objects"}),
    "dsse-kms": ("general", {"ServerSideEncryption": "aws:kms:dsse", "SSEKMSKeyId": "alias/objects"}),
    "sse-c": ("general", CUSTOMER_KEY),
    "directory": (DIRECTORY_BUCKET, {}),
}
# These are stored in the index, in the database of blobs, and in a file.
SIZES = (100, 100_000, 3_000_000)
SIGNING = {"KeyId": "alias/signatures", "Message": b"message", "SigningAlgorithm": "ECDSA_SHA_256"}

PATIENT = Config(read_timeout=300, retries={"total_max_attempts": 1})
s3 = boto3.client("s3", config=PATIENT)
kms = boto3.client("kms", config=PATIENT)


def entry(mode: str, key: str, content: bytes) -> dict[str, str]:
    return {"mode": mode, "key": key, "sha256": hashlib.sha256(content).hexdigest()}


def put(mode: str, key: str, size: int) -> dict[str, str]:
    bucket, encryption = MODES[mode]
    content = os.urandom(size)
    s3.put_object(Bucket=bucket, Key=key, Body=content, **encryption)
    return entry(mode, key, content)


def put_in_parts(key: str) -> dict[str, str]:
    contents = [os.urandom(5 << 20), os.urandom(1000)]
    upload = {"Bucket": "general", "Key": key}
    upload["UploadId"] = s3.create_multipart_upload(**upload)["UploadId"]
    parts = [{"PartNumber": number, "ETag": s3.upload_part(**upload, PartNumber=number, Body=content)["ETag"]}
             for number, content in enumerate(contents, 1)]
    s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    return entry("sse-s3", key, b"".join(contents))


def check(written: dict[str, Any]) -> None:
    for one in written["objects"]:
        secret = CUSTOMER_KEY if one["mode"] == "sse-c" else {}
        content = s3.get_object(Bucket=MODES[one["mode"]][0], Key=one["key"], **secret)["Body"].read()
        if entry(one["mode"], one["key"], content) != one:
            sys.exit(f"{one['key']} has changed")
    listed = {found["Key"] for bucket in ("general", DIRECTORY_BUCKET) for found in s3.list_objects_v2(Bucket=bucket)["Contents"]}
    if listed != {one["key"] for one in written["objects"]}:
        sys.exit("the listings differ from what was written")
    for signature in written["signatures"]:
        kms.verify(**SIGNING, Signature=bytes.fromhex(signature))


def main() -> None:
    file = Path(sys.argv[1])
    written = json.loads(file.read_text()) if file.exists() else {"objects": [], "signatures": []}
    visit, earlier = len(written["signatures"]), len(written["objects"])
    written["objects"] += [put(mode, f"{visit}/{mode}/{size}", size) for mode in MODES for size in SIZES]
    written["objects"].append(put_in_parts(f"{visit}/parts"))
    written["signatures"].append(kms.sign(**SIGNING)["Signature"].hex())
    check(written)
    file.write_text(json.dumps(written))
    print(f"read {earlier} earlier and {len(written['objects']) - earlier} new objects, verified {visit + 1} signatures")


main()
