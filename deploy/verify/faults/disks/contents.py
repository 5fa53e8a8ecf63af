"""What a store is filled with: objects of each form, and requests that it must refuse."""

import base64
import enum
import hashlib
import json
import random
from dataclasses import dataclass, field

from client import ROOT, AccessKey, Client, xml_text
from workload import BUCKET, DIRECTORY_BUCKET, Keys, create_buckets

LOCKED_BUCKET = "/locked"
# The size of the objects that are later deleted, overwritten or protected.
EARLIER_SIZE = 200
NOISE = random.Random(0).randbytes(2_100_000)


class Form(enum.Enum):
    """Where the data of an object is: in the index, in a drive's journal or tables, or in files of its own."""

    INLINE, PACKED, FILE = range(3)


@dataclass(frozen=True)
class Object:
    path: str
    size: int
    reader: AccessKey = ROOT

    def content(self) -> bytes:
        return (self.path.encode() + NOISE[: self.size])[: self.size]

    def form(self) -> Form:
        return Form.INLINE if self.size <= 16 << 10 else Form.PACKED if self.size < 512 << 10 else Form.FILE


@dataclass(frozen=True)
class Forbidden:
    """A request that succeeds only if the store has forgotten a deletion, a policy or a lock of the subject."""

    subject: str
    method: str
    path: str
    key: AccessKey = ROOT


@dataclass
class Contents:
    objects: dict[str, Object] = field(default_factory=dict)
    forbidden: list[Forbidden] = field(default_factory=list)
    write_count: int = 0

    def put(self, node: Client, stored: Object, headers: dict[str, str] | None = None) -> None:
        content = stored.content()
        digest = base64.b64encode(hashlib.sha256(content).digest()).decode()
        # The padding spreads the rows over several blocks of a table, and does not compress.
        padding = base64.b64encode(random.Random(stored.path).randbytes(400)).decode()
        node.s3("PUT", stored.path, content, headers={"x-amz-meta-padding": padding, "x-amz-checksum-sha256": digest} | (headers or {}))
        self.objects[stored.path] = stored

    def write(self, node: Client, sizes: tuple[int, ...], bucket: str = BUCKET) -> None:
        """Never uses a key twice, so it does not matter whether a refused write has taken effect."""
        for size in sizes:
            self.write_count += 1
            self.put(node, Object(f"{bucket}/object-{self.write_count:03}-{size}", size))

    def fill(self, node: Client) -> Keys:
        """Stores the first half. Returns the keys that the second half revokes."""
        create_buckets(node)
        node.s3("PUT", LOCKED_BUCKET, headers={"x-amz-bucket-object-lock-enabled": "true"})
        self.write(node, (100,) * 12 + (12_000, 20_000, 140_000) * 3 + (len(NOISE),))
        self.write(node, (100,), DIRECTORY_BUCKET)
        for path in (f"{BUCKET}/deleted-object", f"{BUCKET}/overwritten", f"{BUCKET}/denied", f"{LOCKED_BUCKET}/held-object"):
            self.put(node, Object(path, EARLIER_SIZE))
        return Keys.create(node)

    def amend(self, node: Client, revoked: Keys) -> None:
        """Stores the second half. After a restart it goes to other files, whose loss would uncover the older rows."""
        self.write(node, (100,) * 4 + (20_000, 140_000) * 2)
        valid = Keys.create(node)
        sse_kms = {"x-amz-server-side-encryption": "aws:kms", "x-amz-server-side-encryption-aws-kms-key-id": valid.kms_key}
        self.put(node, Object(f"{BUCKET}/with-kms-key", 100), sse_kms)
        self.put(node, Object(f"{BUCKET}/overwritten", 100, valid.access_key))
        node.s3("DELETE", self.objects.pop(f"{BUCKET}/deleted-object").path)
        revoked.revoke(node)
        denial = {"Effect": "Deny", "Principal": "*", "Action": "s3:DeleteObject", "Resource": f"arn:aws:s3:::{BUCKET[1:]}/denied"}
        configure(node, f"{BUCKET}?policy=", json.dumps({"Version": "2012-10-17", "Statement": [denial]}))
        configure(node, f"{LOCKED_BUCKET}/held-object?legal-hold=", "<LegalHold><Status>ON</Status></LegalHold>")
        version = xml_text(node.s3("GET", f"{LOCKED_BUCKET}?versions="), "VersionId")
        self.forbidden = [
            Forbidden("deleted-object", "GET", f"{BUCKET}/deleted-object"),
            Forbidden(revoked.access_key.id, "GET", f"{BUCKET}/overwritten", revoked.access_key),
            Forbidden(f"bucket {BUCKET[1:]}", "DELETE", f"{BUCKET}/denied", valid.access_key),
            Forbidden("held-object", "DELETE", f"{LOCKED_BUCKET}/held-object?versionId={version}"),
        ]


def configure(node: Client, path: str, document: str) -> None:
    digest = base64.b64encode(hashlib.md5(document.encode()).digest()).decode()
    node.s3("PUT", path, document.encode(), headers={"content-md5": digest})
