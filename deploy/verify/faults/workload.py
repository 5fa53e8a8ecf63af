"""What a cell stores: objects of each form, and keys to revoke."""

import json
import random
import secrets
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from client import AccessKey, Client, Refusal, xml_text
from cluster import ZONE
from waiting import Violation, in_parallel

BUCKET, DIRECTORY_BUCKET = "/faults", f"/faults--{ZONE}--x-s3"
# A form is a bucket and a size. The size of an object decides how it is stored.
Form = tuple[str, int]
INLINE, COPIES, SHARDS = (BUCKET, 100), (DIRECTORY_BUCKET, 20_000), (BUCKET, 140_000)
FORMS = (INLINE, COPIES, SHARDS)


def create_buckets(node: Client) -> None:
    node.s3("PUT", BUCKET)
    location = f"<Location><Type>AvailabilityZone</Type><Name>{ZONE}</Name></Location>"
    kind = "<Bucket><DataRedundancy>SingleAvailabilityZone</DataRedundancy><Type>Directory</Type></Bucket>"
    node.s3("PUT", DIRECTORY_BUCKET, f"<CreateBucketConfiguration>{location}{kind}</CreateBucketConfiguration>".encode())


class Objects:
    """Writes each object once, and remembers those that were acknowledged."""

    def __init__(self) -> None:
        self.acknowledged: dict[str, bytes] = {}

    def write(self, node: Client, forms: tuple[Form, ...] = FORMS) -> None:
        in_parallel(lambda form: self.put(node, *form), forms)

    def put(self, node: Client, bucket: str, size: int) -> None:
        path, content = f"{bucket}/{node.name}-{size}-{secrets.token_hex(6)}", random.randbytes(size)
        node.s3("PUT", path, content)
        self.acknowledged[path] = content

    def count_through(self, node: Client) -> int:
        return sum(f"/{node.name}-" in path for path in list(self.acknowledged))

    def read(self, node: Client, path: str) -> None:
        try:
            content = node.s3("GET", path)
        except Refusal as refusal:
            if refusal.status == 404:
                raise Violation(str(refusal)) from refusal
            raise
        if content != self.acknowledged[path]:
            raise Violation(f"{node.name} returned other bytes for {path}")


@dataclass(frozen=True)
class Keys:
    """A user's access key and a KMS key."""

    user: str
    access_key: AccessKey
    kms_key: str

    @staticmethod
    def create(node: Client) -> Keys:
        user = "user-" + secrets.token_hex(4)
        policy = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:*", "s3express:*"], "Resource": "*"}]}
        node.iam("CreateUser", UserName=user)
        node.iam("PutUserPolicy", UserName=user, PolicyName="objects", PolicyDocument=json.dumps(policy))
        answer = node.iam("CreateAccessKey", UserName=user)
        access_key = AccessKey(xml_text(answer, "AccessKeyId"), xml_text(answer, "SecretAccessKey"))
        return Keys(user, access_key, node.kms("CreateKey")["KeyMetadata"]["Arn"])

    def revoke(self, node: Client) -> None:
        node.kms("DisableKey", KeyId=self.kms_key)
        try:
            node.iam("DeleteAccessKey", UserName=self.user, AccessKeyId=self.access_key.id)
        except Refusal as refusal:
            # An earlier attempt may have deleted it without an answer.
            if refusal.status != 404:
                raise

    def uses(self, node: Client) -> dict[str, Callable[[], object]]:
        """Returns requests that succeed in this order while the keys are valid."""
        path = f"{BUCKET}/{self.user}"
        sse_kms = {"x-amz-server-side-encryption": "aws:kms", "x-amz-server-side-encryption-aws-kms-key-id": self.kms_key}
        as_user = partial(node.s3, key=self.access_key)
        return {
            f"{node.name} writes with the access key": partial(as_user, "PUT", path, b"x"),
            f"{node.name} reads with the access key": partial(as_user, "GET", path),
            f"{node.name} writes to the zone with the access key": partial(as_user, "PUT", f"{DIRECTORY_BUCKET}/{self.user}", b"x"),
            f"{node.name} writes with the KMS key": partial(node.s3, "PUT", f"{path}-kms", b"x", headers=sse_kms),
            f"{node.name} reads with the KMS key": partial(node.s3, "GET", f"{path}-kms"),
        }
