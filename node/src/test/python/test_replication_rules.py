"""Replication configurations, the status of versions, and what a bucket takes from another site."""

import socket
import unittest
import urllib.parse

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from model_walk.api import ENDPOINT, GUEST, ROOT, add_site
from model_walk.of_s3 import policy
from test_bucket_guards import code
from test_quotas import client, manage, send

S3 = boto3.client("s3")
RULES = {"Role": "arn:coffer:site:::silent", "Rules": [{
    "ID": 'a "<rule>" ключ', "Status": "Enabled", "Priority": 1, "Filter": {"Prefix": "sent/"},
    "DeleteMarkerReplication": {"Status": "Enabled"}, "Destination": {"Bucket": "arn:aws:s3:::copy"}}]}
VERSION = "016f5e66e80000000000000000000001"
REPLICA = {"x-amz-replication-status": "REPLICA"}


def versioned(name, s3=S3, **more):
    s3.create_bucket(Bucket=name, **more)
    s3.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": "Enabled"})
    return name


def status(bucket, key):
    return S3.head_object(Bucket=bucket, Key=key).get("ReplicationStatus")


def arrive(subresource, bucket, headers, keys=ROOT, etag="kept", method="PUT"):
    """The HTTP status for a request of another site."""
    query = urllib.parse.urlencode(
        {"position": VERSION, "source-version-id": VERSION, "last-modified": "2020-01-01T00:00:00Z", "etag": etag})
    body = b"content" if (method, subresource) == ("PUT", "import") else b""
    request = AWSRequest(method, f"{ENDPOINT}/{bucket}/sent/k?{subresource}&{query}", {"Content-Type": "text/plain", **headers}, body)
    S3SigV4Auth(keys, "s3", "us-east-1").add_auth(request)
    return send(request)[0]


class Replication(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        silent = cls.enterClassContext(socket.create_server(("127.0.0.1", 0)))
        add_site("silent", f"http://127.0.0.1:{silent.getsockname()[1]}")
        cls.addClassCleanup(manage, "DeleteTarget", Kind="site", Name="silent", Force="true")

    def test_rules_need_versioning_and_come_back_as_they_were_put(self):
        bucket = {"Bucket": "rules-kept"}
        S3.create_bucket(**bucket)
        self.assertEqual("InvalidRequest", code(S3.put_bucket_replication, ReplicationConfiguration=RULES, **bucket))
        S3.put_bucket_versioning(VersioningConfiguration={"Status": "Enabled"}, **bucket)
        S3.put_bucket_replication(ReplicationConfiguration=RULES, **bucket)
        self.assertEqual(RULES, S3.get_bucket_replication(**bucket)["ReplicationConfiguration"])
        suspended = {"VersioningConfiguration": {"Status": "Suspended"}, **bucket}
        self.assertEqual("InvalidBucketState", code(S3.put_bucket_versioning, **suspended))
        S3.delete_bucket_replication(**bucket)
        self.assertEqual("ReplicationConfigurationNotFoundError", code(S3.get_bucket_replication, **bucket))
        S3.put_bucket_versioning(**suspended)

    def test_another_account_cannot_use_the_site(self):
        guest = client(GUEST)
        bucket = versioned("rules-of-guest", guest)
        self.assertEqual("InvalidArgument", code(guest.put_bucket_replication, Bucket=bucket, ReplicationConfiguration=RULES))

    def test_status_is_not_inherited_by_a_copy(self):
        bucket = versioned("rules-status")
        S3.put_bucket_replication(Bucket=bucket, ReplicationConfiguration=RULES)
        S3.put_object(Bucket=bucket, Key="sent/a", Body=b"a")
        S3.copy_object(Bucket=bucket, Key="stays", CopySource=f"{bucket}/sent/a")
        self.assertEqual(["PENDING", None], [status(bucket, "sent/a"), status(bucket, "stays")])
        headers = S3.head_object(Bucket=bucket, Key="sent/a")["ResponseMetadata"]["HTTPHeaders"]
        self.assertNotIn("x-coffer-replication", headers)

    def test_replica_arrives_once_and_follows_its_source(self):
        bucket = versioned("rules-replica", ObjectLockEnabledForBucket=True)
        S3.put_bucket_replication(Bucket=bucket, ReplicationConfiguration=RULES)
        S3.put_object_lock_configuration(Bucket=bucket, ObjectLockConfiguration={
            "ObjectLockEnabled": "Enabled", "Rule": {"DefaultRetention": {"Mode": "COMPLIANCE", "Days": 1}}})
        self.assertEqual(404, arrive("replica", bucket, {}))
        self.assertEqual([200, 412], [arrive("import", bucket, REPLICA), arrive("import", bucket, REPLICA)])
        self.assertEqual(409, arrive("import", bucket, REPLICA, etag="other"))
        self.assertEqual(200, arrive("replica", bucket, {"x-amz-tagging": "a=b", "x-amz-object-lock-legal-hold": "ON"}))
        head = S3.head_object(Bucket=bucket, Key="sent/k")
        names = ["ReplicationStatus", "VersionId", "ETag", "ObjectLockMode", "ObjectLockLegalHoldStatus"]
        self.assertEqual(["REPLICA", VERSION, '"kept"', "COMPLIANCE", "ON"], [head[name] for name in names])
        self.assertEqual([{"Key": "a", "Value": "b"}], S3.get_object_tagging(Bucket=bucket, Key="sent/k")["TagSet"])

    def test_replica_refuses_an_earlier_revision(self):
        bucket = versioned("rules-revision")
        self.assertEqual(200, arrive("import", bucket, {**REPLICA, "x-amz-tagging": "a=b", "x-coffer-revision": "5"}))
        self.assertEqual([412, 400], [arrive("replica", bucket, {"x-coffer-revision": late}) for late in ("0", "x")])
        self.assertEqual([{"Key": "a", "Value": "b"}], S3.get_object_tagging(Bucket=bucket, Key="sent/k")["TagSet"])
        self.assertNotIn("x-coffer-revision", S3.head_object(Bucket=bucket, Key="sent/k")["ResponseMetadata"]["HTTPHeaders"])

    def test_upload_is_resumed_only_with_the_same_tags(self):
        bucket = versioned("rules-resumed")
        for tags in ("a=1", "a=1", "a=2"):
            self.assertEqual(200, arrive("import", bucket, {**REPLICA, "x-amz-tagging": tags}, method="POST"))
        self.assertEqual(2, len(S3.list_multipart_uploads(Bucket=bucket)["Uploads"]))

    def test_replicas_take_permissions_of_their_own(self):
        bucket = versioned("rules-permissions")
        S3.put_bucket_policy(Bucket=bucket, Policy=policy(f"arn:aws:s3:::{bucket}/*", ["s3:PutObject", "s3:ImportObject"]))
        self.assertEqual(403, arrive("import", bucket, REPLICA, GUEST))
        self.assertEqual(200, arrive("import", bucket, {}, GUEST))
        self.assertEqual(403, arrive("replica", bucket, {}, GUEST))
        self.assertIsNone(status(bucket, "sent/k"))


if __name__ == "__main__":
    unittest.main()
