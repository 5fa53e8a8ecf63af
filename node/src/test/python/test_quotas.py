"""Quotas of buckets and accounts by boto3: exact under many writers, and never in the way of a delete."""

import concurrent.futures
import http.client
import json
import os
import re
import time
import unittest
import urllib.error
import urllib.parse
import urllib.request

import boto3
from botocore.auth import S3SigV4Auth, SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.credentials import Credentials
from botocore.exceptions import ClientError

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
assert ENDPOINT.startswith("http://127.0.0.1:"), ENDPOINT
NODES = os.environ.get("COFFER_NODES", ENDPOINT).split()
SESSION = boto3.Session()
ROOT = SESSION.get_credentials()
WRITERS = 32
MIB = 1 << 20
REFUSED = "QuotaExceeded"


def client(keys):
    return SESSION.client(
        "s3",
        config=Config(max_pool_connections=WRITERS),
        aws_access_key_id=keys.access_key,
        aws_secret_access_key=keys.secret_key,
    )


S3 = client(ROOT)


def send(request):
    try:
        sent = urllib.request.Request(request.url, request.body, dict(request.headers), method=request.method)
        with urllib.request.urlopen(sent) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as refused:
        with refused:
            return refused.code, refused.read().decode()


def quota(method, bucket, limits=None, keys=ROOT):
    body = None if limits is None else f"<QuotaConfiguration>{limits}</QuotaConfiguration>".encode()
    request = AWSRequest(method, f"{ENDPOINT}/{bucket}?quota", {"Content-Type": "application/xml"}, body)
    S3SigV4Auth(keys, "s3", "us-east-1").add_auth(request)
    return send(request)


def use(bucket):
    found = re.search(r"<Use><Bytes>(\d+)</Bytes><Objects>(\d+)<", quota("GET", bucket)[1])
    assert found
    return int(found[1]), int(found[2])


def manage(action, **parameters):
    form = urllib.parse.urlencode({"Action": action, "Version": "2010-05-08", **parameters})
    headers = {"Accept": "application/json", "Content-Type": "application/x-www-form-urlencoded"}
    request = AWSRequest("POST", ENDPOINT + "/", headers, form.encode())
    SigV4Auth(ROOT, "iam", "us-east-1").add_auth(request)
    return json.loads(send(request)[1])[action + "Response"][action + "Result"]


def create(name, s3=S3):
    if name.endswith("--x-s3"):
        where = {
            "Location": {"Type": "AvailabilityZone", "Name": "zone1-az1"},
            "Bucket": {"Type": "Directory", "DataRedundancy": "SingleAvailabilityZone"},
        }
        s3.create_bucket(Bucket=name, CreateBucketConfiguration=where)
    else:
        s3.create_bucket(Bucket=name)
    return name


def limited(name, limits):
    status, text = quota("PUT", create(name), limits)
    assert status == 200, text
    return name


def outcome(call, **parameters):
    try:
        call(**parameters)
    except ClientError as refused:
        return refused.response["Error"]["Code"]
    return "OK"


def put(bucket, key, size, s3=S3, **more):
    return outcome(s3.put_object, Bucket=bucket, Key=key, Body=b"x" * size, **more)


def race(write, times):
    """How many of the writes succeed; all others must be refused by the quota."""
    with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        outcomes = list(pool.map(write, range(times)))
    assert set(outcomes) == {"OK", REFUSED}, set(outcomes)
    return outcomes.count("OK")


def metric_of(node, series):
    with urllib.request.urlopen(node + "/-/metrics") as page:
        return next(int(line.split()[-1]) for line in page.read().decode().splitlines() if line.startswith(series))


def metric(series):
    """Of all nodes: the sum of a counter, or the highest value of a gauge."""
    values = [metric_of(node, series) for node in NODES]
    return sum(values) if "_total" in series else max(values)


def wait_for_other_leaders():
    """In a cluster they learn of an account's use up to two seconds later, as the manual says."""
    if len(NODES) > 1:
        time.sleep(2)


class Quotas(unittest.TestCase):
    def test_concurrent_objects_and_parts_fill_the_bytes_exactly(self):
        bucket = limited("quota-race", "<Bytes>1000000</Bytes>")
        upload = {"Bucket": bucket, "Key": "u", "UploadId": S3.create_multipart_upload(Bucket=bucket, Key="u")["UploadId"]}

        def write(n):
            if n % 2:
                return outcome(S3.upload_part, **upload, PartNumber=n, Body=b"x" * 20000)
            return put(bucket, f"k{n}", 20000)

        before = metric('coffer_quota_refused_total{scope="bucket"}')
        self.assertEqual(50, race(write, 96))
        stored = S3.list_objects_v2(Bucket=bucket)["Contents"]
        self.assertEqual(1000000, sum(one["Size"] for one in stored + S3.list_parts(**upload)["Parts"]))
        self.assertEqual((1000000, len(stored) + 1), use(bucket))
        self.assertEqual(46, metric('coffer_quota_refused_total{scope="bucket"}') - before)
        self.assertGreaterEqual(metric('coffer_quota_used_percent{resource="bytes",scope="bucket"}'), 100)
        S3.abort_multipart_upload(**upload)
        self.assertEqual((20000 * len(stored), len(stored)), use(bucket))

    def test_directory_bucket_counts_objects_and_appends(self):
        bucket = limited("quota--zone1-az1--x-s3", "<Bytes>25</Bytes><Objects>20</Objects>")
        self.assertEqual(20, race(lambda n: put(bucket, f"k{n}", 1), 48))
        key = S3.list_objects_v2(Bucket=bucket)["Contents"][0]["Key"]
        self.assertEqual(REFUSED, put(bucket, key, 6, WriteOffsetBytes=1))
        self.assertEqual("OK", put(bucket, key, 5, WriteOffsetBytes=1))
        S3.rename_object(Bucket=bucket, Key="renamed", RenameSource=key)
        self.assertEqual(REFUSED, outcome(S3.create_multipart_upload, Bucket=bucket, Key="u"))
        self.assertEqual((25, 20), use(bucket))

    def test_versions_count_and_deletes_work_above_the_quota(self):
        bucket = limited("quota-versions", "<Bytes>25</Bytes>")
        S3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
        first = S3.put_object(Bucket=bucket, Key="k", Body=b"x" * 10)["VersionId"]
        put(bucket, "k", 10)
        with self.assertRaises(ClientError) as caught:
            S3.copy_object(Bucket=bucket, Key="copy", CopySource=f"{bucket}/k")
        refusal = caught.exception.response
        self.assertEqual(
            "The bucket quota-versions has a quota of 25 bytes and uses 20; this request would add 10.",
            refusal["Error"]["Message"],
        )
        self.assertEqual((403, 0), (refusal["ResponseMetadata"]["HTTPStatusCode"], refusal["ResponseMetadata"]["RetryAttempts"]))
        quota("PUT", bucket, "<Bytes>0</Bytes><Objects>0</Objects>")
        S3.put_object_tagging(Bucket=bucket, Key="k", Tagging={"TagSet": [{"Key": "a", "Value": "b"}]})
        S3.delete_object(Bucket=bucket, Key="k")
        S3.delete_object(Bucket=bucket, Key="k", VersionId=first)
        self.assertEqual((10, 2), use(bucket))
        self.assertEqual(204, quota("DELETE", bucket)[0])
        self.assertEqual("OK", put(bucket, "k", 100))

    def test_full_bucket_lets_replace_shrink_and_complete(self):
        bucket = limited("quota-full", f"<Bytes>{4 * MIB}</Bytes><Objects>2</Objects>")
        upload = {"Bucket": bucket, "Key": "u", "UploadId": S3.create_multipart_upload(Bucket=bucket, Key="u")["UploadId"]}
        for _ in range(2):
            self.assertEqual("OK", put(bucket, "k", 2 * MIB))
            etag = S3.upload_part(**upload, PartNumber=1, Body=b"x" * 2 * MIB)["ETag"]
        self.assertEqual(REFUSED, put(bucket, "k", 2 * MIB + 1))
        quota("PUT", bucket, "<Bytes>1</Bytes><Objects>1</Objects>")
        S3.complete_multipart_upload(**upload, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": etag}]})
        self.assertEqual("OK", put(bucket, "k", MIB))
        self.assertEqual((3 * MIB, 2), use(bucket))

    def test_long_body_is_refused_unread(self):
        bucket = limited("quota-early", "<Bytes>1000</Bytes>")
        signer = SESSION.client("s3", config=Config(signature_version="s3v4"))
        url = urllib.parse.urlsplit(signer.generate_presigned_url("put_object", {"Bucket": bucket, "Key": "k"}))
        connection = http.client.HTTPConnection(url.netloc, timeout=10)
        self.addCleanup(connection.close)
        connection.request("PUT", f"{url.path}?{url.query}", headers={"Content-Length": str(1 << 30), "Expect": "100-continue"})
        self.assertIn("would add 1073741824", connection.getresponse().read().decode())

    def test_bad_quotas_change_nothing(self):
        bucket = limited("quota-bad", "<Objects>7</Objects>")
        for limits, cause in [
            ("<Bytes>-1</Bytes>", "Bytes must not be negative"),
            ("<Bytes>10GB</Bytes>", "not a whole number"),
            ("<Size>1</Size>", "has no element Size"),
        ]:
            status, text = quota("PUT", bucket, limits)
            self.assertEqual(400, status)
            self.assertIn(cause, text)
        self.assertIn("<Objects>7</Objects><Use>", quota("GET", bucket)[1])

    def test_bucket_policy_alone_cannot_allow_a_change(self):
        bucket = limited("quota-policy", "<Objects>7</Objects>")
        iam = SESSION.client("iam")
        arn = iam.create_user(UserName="quota-user")["User"]["Arn"]
        key = iam.create_access_key(UserName="quota-user")["AccessKey"]
        keys = Credentials(key["AccessKeyId"], key["SecretAccessKey"])
        allow = {"Effect": "Allow", "Action": ["s3:GetBucketQuota", "s3:PutBucketQuota"], "Resource": f"arn:aws:s3:::{bucket}"}
        self.assertEqual(403, quota("GET", bucket, keys=keys)[0])
        S3.put_bucket_policy(Bucket=bucket, Policy=json.dumps({"Statement": [{**allow, "Principal": {"AWS": arn}}]}))
        self.assertEqual([200, 403], [quota(method, bucket, keys=keys)[0] for method in ("GET", "DELETE")])
        policy = json.dumps({"Version": "2012-10-17", "Statement": [allow]})
        iam.put_user_policy(UserName="quota-user", PolicyName="quota", PolicyDocument=policy)
        self.assertEqual(204, quota("DELETE", bucket, keys=keys)[0])

    def test_account_quota_spans_its_buckets(self):
        made = manage("CreateAccount", AccountName="quota-tenant")
        s3 = client(Credentials(made["AccessKey"]["AccessKeyId"], made["AccessKey"]["SecretAccessKey"]))
        general = [create("quota-tenant-a", s3), create("quota-tenant-b", s3)]
        directory = create("quota-tenant--zone1-az1--x-s3", s3)
        put(directory, "k", 100, s3)
        manage("UpdateAccountQuota", AccountId="quota-tenant", Bytes="300")
        self.assertEqual(20, race(lambda n: put(general[n % 2], f"k{n}", 10, s3), 48))
        wait_for_other_leaders()
        with self.assertRaisesRegex(ClientError, r"The account \d{12} has a quota of 300 bytes and uses 300"):
            s3.put_object(Bucket=directory, Key="more", Body=b"x")
        self.assertEqual({"Bytes": 300, "Objects": 21}, manage("GetAccount", AccountId="quota-tenant")["Account"]["Use"])
        s3.delete_object(Bucket=directory, Key="k")
        wait_for_other_leaders()
        self.assertEqual("OK", put(general[0], "more", 100, s3))


if __name__ == "__main__":
    unittest.main()
