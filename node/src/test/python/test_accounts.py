"""Accounts by boto3: what a tenant can do, and what ends with a suspension or beyond a limit."""

import concurrent.futures
import json
import os
import unittest
import urllib.error
import urllib.parse
import urllib.request

import boto3
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.exceptions import ClientError

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
assert ENDPOINT.startswith("http://127.0.0.1:"), ENDPOINT
SESSION = boto3.Session()


def fetch(url, data=None, headers=None):
    """The status and the text of a response."""
    try:
        with urllib.request.urlopen(urllib.request.Request(url, data, headers or {})) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as refused:
        with refused:
            return refused.code, refused.read().decode()


def manage(action, **parameters):
    """The result of an operator's call, or its error."""
    form = urllib.parse.urlencode({"Action": action, "Version": "2010-05-08", **parameters})
    headers = {"Accept": "application/json", "Content-Type": "application/x-www-form-urlencoded"}
    request = AWSRequest("POST", ENDPOINT + "/", headers, form)
    SigV4Auth(SESSION.get_credentials(), "iam", "us-east-1").add_auth(request)
    answer = json.loads(fetch(ENDPOINT + "/", form.encode(), dict(request.headers))[1])
    return answer.get("Error") or answer[action + "Response"][action + "Result"]


def client(service, key):
    return SESSION.client(
        service,
        endpoint_url=ENDPOINT,
        config=Config(retries={"total_max_attempts": 1}, signature_version=key.get("Signature")),
        aws_access_key_id=key["AccessKeyId"],
        aws_secret_access_key=key["SecretAccessKey"],
        aws_session_token=key.get("SessionToken"),
    )


def outcome(call, **parameters):
    try:
        call(**parameters)
    except ClientError as refused:
        return refused.response["Error"]["Code"]
    return "OK"


def tenant(name):
    key = manage("CreateAccount", AccountName=name)["AccessKey"]
    s3 = client("s3", key)
    s3.create_bucket(Bucket=name)
    s3.put_object(Bucket=name, Key="k", Body=b"data")
    return key, s3


class Accounts(unittest.TestCase):
    def test_queue_keeps_its_account_from_being_deleted(self):
        created = manage("CreateAccount", AccountName="consumer")
        account, sqs = created["Account"]["AccountId"], client("sqs", created["AccessKey"])
        url = sqs.create_queue(QueueName="left")["QueueUrl"]
        manage("SuspendAccount", AccountId=account)
        self.assertEqual("AccessDenied", outcome(sqs.receive_message, QueueUrl=url))
        self.assertIn("the queue left", manage("DeleteAccount", AccountId=account)["Message"])
        manage("ResumeAccount", AccountId=account)
        sqs.delete_queue(QueueUrl=url)
        manage("SuspendAccount", AccountId=account)
        self.assertNotIn("Code", manage("DeleteAccount", AccountId=account))

    def test_anybody_learns_the_account_of_a_temporary_key(self):
        created = manage("CreateAccount", AccountName="issuer")
        issued = client("sts", created["AccessKey"]).get_session_token()["Credentials"]
        operator = SESSION.client("sts", endpoint_url=ENDPOINT)
        self.assertEqual(created["Account"]["AccountId"], operator.get_access_key_info(AccessKeyId=issued["AccessKeyId"])["Account"])
        self.assertEqual("ValidationError", outcome(operator.get_access_key_info, AccessKeyId="ASIA" + "A" * 16))

    def test_suspension_closes_every_way_in(self):
        key, s3 = tenant("suspended")
        read = {"Bucket": "suspended", "Key": "k"}
        operator = SESSION.client("s3", endpoint_url=ENDPOINT)
        self.assertEqual("AccessDenied", outcome(operator.get_object, **read))
        s3.delete_public_access_block(Bucket="suspended")
        public = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject"}
        policy = {"Statement": {**public, "Resource": "arn:aws:s3:::suspended/*"}}
        s3.put_bucket_policy(Bucket="suspended", Policy=json.dumps(policy))
        operator.create_bucket(Bucket="copies")
        sts, kms = client("sts", key), client("kms", key)
        issued = sts.get_session_token()["Credentials"]
        temporary = client("s3", issued)
        directory = "suspended--zone1-az1--x-s3"
        s3.create_bucket(
            Bucket=directory,
            CreateBucketConfiguration={
                "Location": {"Type": "AvailabilityZone", "Name": "zone1-az1"},
                "Bucket": {"Type": "Directory", "DataRedundancy": "SingleAvailabilityZone"},
            },
        )
        links = [
            client("s3", {**key, "Signature": version}).generate_presigned_url("get_object", read)
            for version in ("s3", "s3v4")
        ]
        form = s3.generate_presigned_post("suspended", "k")
        fields = "".join(
            f'--b\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n'
            for name, value in {**form["fields"], "file": "data"}.items()
        )
        kind = {"Content-Type": "multipart/form-data; boundary=b"}

        def outcomes():
            return [
                outcome(s3.get_object, **read),
                outcome(temporary.get_object, **read),
                outcome(s3.list_objects_v2, Bucket=directory),
                outcome(sts.get_caller_identity),
                outcome(kms.list_keys),
                outcome(operator.get_object, **read),
                outcome(operator.copy_object, Bucket="copies", Key="k", CopySource=read),
                *(fetch(link)[0] for link in [*links, ENDPOINT + "/suspended/k"]),
                fetch(form["url"], (fields + "--b--\r\n").encode(), kind)[0],
            ]

        served = ["OK"] * 7 + [200, 200, 200, 204]
        self.assertEqual(served, outcomes())
        manage("SuspendAccount", AccountId="suspended")
        own = ["AccountProblem"] * 3 + ["AccessDenied", "AccessDeniedException"]
        self.assertEqual(own + ["AllAccessDisabled"] * 2 + [403] * 4, outcomes())
        manage("ResumeAccount", AccountId="suspended")
        self.assertEqual(served, outcomes())

    def test_new_root_key_ends_the_old_and_its_sessions(self):
        old = manage("CreateAccount", AccountName="rekeyed")["AccessKey"]
        session = client("sts", old).get_session_token()["Credentials"]
        new = manage("ReplaceAccountRootKey", AccountId="rekeyed")["AccessKey"]
        self.assertEqual(
            ["InvalidAccessKeyId", "InvalidAccessKeyId", "OK"],
            [outcome(client("s3", key).list_buckets) for key in (old, session, new)],
        )

    def test_deletion_waits_for_buckets_and_keys(self):
        key, s3 = tenant("deleted")
        s3.put_object(Bucket="deleted", Key="k", Body=b"", ServerSideEncryption="aws:kms")
        kms = client("kms", key)
        kms_key = kms.create_key()["KeyMetadata"]["KeyId"]
        self.assertIn("the bucket deleted", manage("DeleteAccount", AccountId="deleted")["Message"])
        s3.delete_object(Bucket="deleted", Key="k")
        s3.delete_bucket(Bucket="deleted")
        self.assertIn(kms_key, manage("DeleteAccount", AccountId="deleted")["Message"])
        kms.schedule_key_deletion(KeyId=kms_key)
        manage("SuspendAccount", AccountId="deleted")
        self.assertEqual({}, manage("DeleteAccount", AccountId="deleted"))
        self.assertEqual("InvalidAccessKeyId", outcome(s3.list_buckets))

    def test_deletion_waits_for_a_version_that_is_locked_under_its_key(self):
        writer = manage("CreateAccount", AccountName="writer")
        account = writer["Account"]["AccountId"]
        owner = client("s3", manage("CreateAccount", AccountName="archive")["AccessKey"])
        owner.create_bucket(Bucket="archive", ObjectLockEnabledForBucket=True)
        writes = {"Effect": "Allow", "Principal": {"AWS": account}, "Action": "s3:PutObject*", "Resource": "arn:aws:s3:::archive/*"}
        owner.put_bucket_policy(Bucket="archive", Policy=json.dumps({"Version": "2012-10-17", "Statement": [writes]}))
        kms = client("kms", writer["AccessKey"])
        key = kms.create_key()["KeyMetadata"]["Arn"]
        record = {"Bucket": "archive", "Key": "k"}
        client("s3", writer["AccessKey"]).put_object(**record, Body=b"record", ServerSideEncryption="aws:kms", SSEKMSKeyId=key)
        kms.schedule_key_deletion(KeyId=key)
        owner.put_object_retention(**record, Retention={"Mode": "COMPLIANCE", "RetainUntilDate": "2099-01-01T00:00:00Z"})
        manage("SuspendAccount", AccountId=account)
        self.assertIn("in compliance mode needs until 2099", manage("DeleteAccount", AccountId=account)["Message"])

    def test_copy_that_a_limit_slows_down_returns_its_version(self):
        _, s3 = tenant("slowed")
        s3.put_bucket_versioning(Bucket="slowed", VersioningConfiguration={"Status": "Enabled"})
        source = s3.put_object(Bucket="slowed", Key="k", Body=bytes(13 << 16))["VersionId"]
        manage("UpdateAccountLimit", AccountId="slowed", BytesPerSecond=1 << 16)
        copy = s3.copy_object(Bucket="slowed", Key="copy", CopySource="slowed/k")
        self.assertEqual("chunked", copy["ResponseMetadata"]["HTTPHeaders"].get("transfer-encoding"), "the response began early")
        stored = s3.head_object(Bucket="slowed", Key="copy")["VersionId"]
        names = ["VersionId", "CopySourceVersionId", "ServerSideEncryption"]
        self.assertEqual([stored, source, "AES256"], [copy.get(name) for name in names])

    def test_limits_refuse_a_flood_and_keep_bodies_whole(self):
        key, s3 = tenant("limited")
        manage("UpdateAccountLimit", AccountId="limited", BytesPerSecond=4 << 20)
        body = os.urandom((3 << 20) + 1)
        s3.put_object(Bucket="limited", Key="large", Body=body)
        s3.copy_object(Bucket="limited", Key="copy", CopySource="limited/large")
        self.assertEqual(body, s3.get_object(Bucket="limited", Key="copy")["Body"].read())
        for _ in range(13):  # more than can be under way at once
            s3.get_object(Bucket="limited", Key="copy", Range="bytes=0-70000")["Body"].read()
        calls = [
            ("SlowDown", s3.list_buckets),
            ("SlowDown", lambda: s3.put_object(Bucket="limited", Key="k", Body=bytes(100_000))),
            ("ThrottlingException", client("kms", key).list_keys),
            ("Throttling", client("sts", key).get_caller_identity),
        ] * 5
        manage("UpdateAccountLimit", AccountId="limited", RequestsPerSecond=1)
        with concurrent.futures.ThreadPoolExecutor(len(calls)) as threads:
            seen = list(threads.map(lambda call: outcome(call[1]), calls))
        self.assertEqual({"OK", "SlowDown", "Throttling", "ThrottlingException"}, set(seen))
        self.assertTrue(all(one in ("OK", call[0]) for one, call in zip(seen, calls, strict=True)))


if __name__ == "__main__":
    unittest.main()
