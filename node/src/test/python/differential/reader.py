"""What a client sees of a bucket, by boto3 and S3's plain operations. It shares no code with import and replication."""

import collections
import dataclasses
import email.header
import hashlib

from botocore.exceptions import ClientError

from differential.history import CUSTOMER

HEADERS = ("cache-control", "content-disposition", "content-encoding", "content-language", "content-type", "expires")


def aside():
    return dataclasses.field(compare=False)


@dataclasses.dataclass(frozen=True)
class Version:
    content: str
    metadata: dict
    tags: dict
    held: bool
    retention: tuple | None
    id: str = aside()
    encryption: str | None = aside()
    checksums: dict = aside()
    status: str | None = aside()


@dataclasses.dataclass(frozen=True)
class Key:
    """The oldest version comes first. `current` is what a GET without a version id gives."""

    versions: list
    current: Version | None
    markers: int
    listed: bool = aside()

    def __str__(self):
        head = f"current: {self.current and self.current.id}, {self.markers} markers, {'listed' if self.listed else 'not listed'}"
        return "\n    ".join([head, *(" ".join(map(str, dataclasses.astuple(version))) for version in self.versions)])


def decoded(value):
    if not value.startswith("=?"):
        return value.encode("latin-1").decode()
    return "".join(text.decode(charset) for text, charset in email.header.decode_header(value))


def version(s3, name, key=None):
    try:
        got = s3.get_object(**name, **(key or {}), ChecksumMode="ENABLED")
    except ClientError as refused:
        status = refused.response["ResponseMetadata"]["HTTPStatusCode"]
        if status in (404, 405) or refused.response["Error"]["Code"].startswith(("XMinioInvalid", "KeyTooLong")):
            return None
        if status == 400 and not key:
            return version(s3, name, CUSTOMER)
        raise
    headers = got["ResponseMetadata"]["HTTPHeaders"]
    return Version(
        content=hashlib.sha256(got["Body"].read()).hexdigest()[:16],
        metadata={field: decoded(value) for field, value in headers.items() if field in HEADERS or field.startswith("x-amz-meta-")},
        tags={tag["Key"]: tag["Value"] for tag in s3.get_object_tagging(**name)["TagSet"]},
        held=got.get("ObjectLockLegalHoldStatus") == "ON",
        retention=(got["ObjectLockMode"], got["ObjectLockRetainUntilDate"].isoformat()) if got.get("ObjectLockMode") else None,
        id=got.get("VersionId", "null"),
        encryption="SSE-C" if key else got.get("ServerSideEncryption"),
        checksums={field: value for field, value in got.items() if field.startswith("Checksum") and field != "ChecksumType"},
        status=got.get("ReplicationStatus"))


def listing(store, bucket):
    """The ids of each key's versions, oldest first, and the number of its delete markers."""
    ids, markers = collections.defaultdict(list), collections.Counter()
    for page in store.s3.get_paginator("list_object_versions").paginate(Bucket=bucket):
        for entry in page.get("Versions", []):
            ids[entry["Key"]].insert(0, entry["VersionId"])
        markers.update(entry["Key"] for entry in page.get("DeleteMarkers", []))
    return ids, markers


def read(store, bucket, keys, written=None):
    """A listing may hide keys, so these are asked for by name, and their versions by the ids that were `written`."""
    ids, markers = listing(store, bucket)
    found = {}
    for key in sorted({*keys, *ids, *markers}):
        name = {"Bucket": bucket, "Key": key}
        versions = [version(store.s3, name | {"VersionId": one}) for one in ids.get(key) or (written or {}).get(key, [])]
        found[key] = Key([one for one in versions if one], version(store.s3, name), markers[key], key in ids or key in markers)
    return found
