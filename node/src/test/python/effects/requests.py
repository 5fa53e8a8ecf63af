"""Requests that any caller can send, and the policies of the resources that they address."""

import dataclasses
import json
from typing import NamedTuple

from botocore.auth import S3SigV4PostAuth
from botocore.awsrequest import AWSRequest
from model_walk.api import ACCOUNT, REGION, ROOT, Api, exchange, iam, kms, s3

sqs = Api("sqs")
ROOT_ARN = f"arn:aws:iam::{ACCOUNT}:root"


def document(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": statements})


def allow(action, resource="*", **more):
    return {"Effect": "Allow", "Action": action, "Resource": resource, **more}


def deny(action, resource="*", **more):
    return allow(action, resource, Effect="Deny", **more)


def deny_to_all_but_root(action, resource):
    return deny(action, resource, Principal="*", Condition={"ArnNotEquals": {"aws:PrincipalArn": ROOT_ARN}})


class Reply(NamedTuple):
    status: int
    headers: str
    body: str

    @classmethod
    def of(cls, received):
        return cls(received["status_code"], str(dict(received["headers"])), received["body"].decode())

    def has(self, text):
        return text in self.headers or text in self.body

    @property
    def refused(self):
        """KMS refuses with status 400, and DeleteObjects inside an answer with 200."""
        return self.status == 403 or self.has("<Code>AccessDenied<") or self.status == 400 and self.has("AccessDenied")


@dataclasses.dataclass
class Request:
    """A message with the form of an operation of AWS.

    members: the resources that it addresses, named as in AWS's models
    fails: the error that answers it although it is allowed
    shows: by action, what a Deny takes out of the answer in place of refusing it
    """

    api: Api
    operation: str
    message: dict
    members: dict
    fails: str | None = None
    shows: dict = dataclasses.field(default_factory=dict)
    signed = True

    def send(self, caller=ROOT):
        return Reply.of(self.api.exchange(self.operation, self.message, caller))

    def succeeds(self, reply):
        return not reply.refused and (reply.has(self.fails) if self.fails else reply.status < 300)

    @property
    def bucket(self):
        """The existing general purpose bucket that it addresses, or None."""
        name = self.members.get("Bucket")
        return None if not name or name.endswith("--x-s3") or self.operation in ("CreateBucket", "CreateAccessPoint") else name

    def moved(self, old, new):
        """The same request for another bucket or queue."""
        def replaced(parts):
            return {name: part.replace(old, new) if isinstance(part, str) else
                    part.replace(old.encode(), new.encode()) if isinstance(part, bytes) else part for name, part in parts.items()}
        return dataclasses.replace(self, message=replaced(self.message), members=replaced(self.members))

    def deny_at_resource(self, action):
        """Has the policy of the resource deny the action. Returns what undoes that, or None if no such policy decides."""
        if action.startswith("s3:") and self.bucket:
            arn = "arn:aws:s3:::" + self.bucket
            s3("PutBucketPolicy", Bucket=self.bucket, Policy=document(deny_to_all_but_root(action, [arn, arn + "/*"])))
            return lambda: s3("DeleteBucketPolicy", Bucket=self.bucket)
        if url := self.members.get("QueueUrl"):
            sqs("SetQueueAttributes", QueueUrl=url, Attributes={"Policy": document(deny_to_all_but_root(action, "*"))})
            return lambda: sqs("SetQueueAttributes", QueueUrl=url, Attributes={"Policy": ""})
        # As on AWS, a key policy has no say in RetireGrant.
        if action.startswith("kms:") and action != "kms:RetireGrant" and (key := self.members.get("KeyId")):
            usual = allow("kms:*", Principal={"AWS": ROOT_ARN})
            kms("PutKeyPolicy", KeyId=key, Policy=document(usual, deny_to_all_but_root(action, "*")))
            return lambda: kms("PutKeyPolicy", KeyId=key, Policy=document(usual))
        return None


class Form(Request):
    """A browser upload. Its message is its fields."""

    def send(self, caller=ROOT):
        request, fields = AWSRequest(), {"key": self.members["Key"], **self.message}
        conditions = [{name: value} for name, value in {"bucket": self.bucket, **fields}.items()]
        request.context.update({"s3-presign-post-fields": fields,
                                "s3-presign-post-policy": {"expiration": "2090-01-01T00:00:00Z", "conditions": conditions}})
        S3SigV4PostAuth(caller, "s3", REGION).add_auth(request)
        parts = [f'--part\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n'
                 for name, value in {**fields, "file": "new"}.items()]
        headers = {"Content-Type": "multipart/form-data; boundary=part"}
        return Reply.of(exchange("POST", "/" + self.bucket, "".join(parts) + "--part--\r\n", headers))


class WebPage(Request):
    signed = False

    def send(self, caller=None):
        return Reply.of(exchange("GET", "/" + self.members["Key"], b"", {"Host": f"{self.bucket}.s3-website-{REGION}.localhost"}))


class WebIdentity(Request):
    signed = False

    def deny_at_resource(self, action):
        role, trusted = self.members["RoleName"], {"Effect": "Allow", "Action": action, "Principal": self.members["Principal"]}
        iam("UpdateAssumeRolePolicy", RoleName=role, PolicyDocument=document(trusted, trusted | {"Effect": "Deny"}))
        return lambda: iam("UpdateAssumeRolePolicy", RoleName=role, PolicyDocument=document(trusted))
