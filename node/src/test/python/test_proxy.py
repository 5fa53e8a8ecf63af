"""boto3 through the proxy PROXY: by HTTPS at AWS_ENDPOINT_URL, and by plain HTTP at PLAIN_URL.

The node at NODE_URL trusts 127.0.0.1, from where the proxy connects. Clients connect from other addresses of loopback.
"""

import http.client
import io
import json
import os
import pathlib
import ssl
import time
import unittest
import urllib.parse
from unittest import mock

import boto3
import urllib3.util.connection
from botocore.config import Config
from botocore.exceptions import ClientError, ConnectionClosedError

SECURE, PLAIN, NODE = (os.environ[name] for name in ("AWS_ENDPOINT_URL", "PLAIN_URL", "NODE_URL"))
OFFICE, ELSEWHERE = "127.0.0.2", "127.0.0.3"
CLAIMS = {
    "X-Forwarded-For": OFFICE,
    "X-Forwarded-Proto": "https",
    "X-Forwarded-Tls-Version": "TLSv1.3",
    "Forwarded": f"for={OFFICE};proto=https",
}
CONFIG = Config(signature_version="s3v4", read_timeout=30, retries={"total_max_attempts": 1})


def send(url, source, headers=CLAIMS, newest=ssl.TLSVersion.TLSv1_3):
    """The response to a request that is sent as it is, on a connection of its own."""
    parts = urllib.parse.urlsplit(url)
    options = {"source_address": (source, 0), "timeout": 30}
    if parts.scheme == "https":
        context = ssl.create_default_context(cafile=os.environ["AWS_CA_BUNDLE"])
        context.maximum_version = newest
        connection = http.client.HTTPSConnection(parts.netloc, context=context, **options)
    else:
        connection = http.client.HTTPConnection(parts.netloc, **options)
    connection.request("GET", url[url.index("/", 8) :], headers=headers)
    response = connection.getresponse()
    response.read()
    connection.close()
    return response


def coming_from(source):
    """Gives this address to the connections that boto3 opens."""
    connect = urllib3.util.connection.create_connection
    return mock.patch.object(
        urllib3.util.connection, "create_connection", lambda *args, **more: connect(*args, **more | {"source_address": (source, 0)})
    )


def policy(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": statements})


class ThroughProxy(unittest.TestCase):
    s3, plain, direct = (boto3.client("s3", endpoint_url=url, config=CONFIG) for url in (SECURE, PLAIN, NODE))

    def setUp(self):
        self.bucket = f"{os.environ['PROXY']}-{self._testMethodName[5:40].strip('_').replace('_', '-')}"
        self.object = {"Bucket": self.bucket, "Key": "a"}
        self.s3.create_bucket(Bucket=self.bucket)
        self.s3.put_object(**self.object, Body=b"x")

    def deny_reads(self, condition):
        denial = {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{self.bucket}/*"}
        self.s3.put_bucket_policy(Bucket=self.bucket, Policy=policy(denial | {"Condition": condition}))

    def read(self, client, source, **how):
        return send(client.generate_presigned_url("get_object", self.object), source, **how).status

    def test_odd_keys(self):
        keys = ["a b+c", "a//b", "/lead", "end/", "./x", "a/../b", "%2F%", "q?x=1&y#z", "é☃😀", "a;b=c,\\\"'", "line\nbreak", "é" * 512]
        for key in keys:
            self.s3.put_object(Bucket=self.bucket, Key=key, Body=key.encode())
            self.assertEqual(self.s3.get_object(Bucket=self.bucket, Key=key)["Body"].read(), key.encode())
        self.assertCountEqual([one["Key"] for one in self.s3.list_objects_v2(Bucket=self.bucket)["Contents"]], ["a", *keys])

    def test_metadata(self):
        metadata = {"with_underscore": "a  b", "with.dot": "x" * 1000} | {f"m{number}": "v" for number in range(150)}
        self.s3.put_object(**self.object, Body=b"", Metadata=metadata)
        # Python reads no more than 100 headers by default.
        with mock.patch.object(http.client, "_MAXHEADERS", 256):
            self.assertEqual(self.s3.head_object(**self.object)["Metadata"], metadata)

    def test_large_uploads(self):
        body = os.urandom(17 << 20)
        sent = []
        for client in (self.s3, self.plain):
            client.meta.events.register("before-send.s3.PutObject", lambda request, **_: sent.append(request.headers))
            client.put_object(**self.object, Body=io.BytesIO(body))
            self.assertEqual(sent[-1]["Expect"], b"100-continue")
            self.assertEqual(client.get_object(**self.object)["Body"].read(), body)
        self.assertIn("Transfer-Encoding", sent[0])
        self.s3.upload_fileobj(io.BytesIO(body[::-1]), **self.object)
        self.assertEqual(self.s3.get_object(**self.object, Range="bytes=-9")["Body"].read(), body[8::-1])

    def test_refused_upload(self):
        for client in (self.s3, self.plain):
            for length in (200_000, 17 << 20):
                with self.assertRaisesRegex(ClientError, "NoSuchBucket"):
                    client.put_object(Bucket="absent", Key="a", Body=io.BytesIO(bytes(length)))
                try:
                    client.head_object(**self.object)
                except ConnectionClosedError:
                    # nginx announces keep-alive with the refusal, and then closes for the unread body. Clients retry that.
                    client.head_object(**self.object)

    def test_customer_keys_need_https(self):
        rule = {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}, "BlockedEncryptionTypes": {"EncryptionType": ["NONE"]}}
        self.s3.put_bucket_encryption(Bucket=self.bucket, ServerSideEncryptionConfiguration={"Rules": [rule]})
        key = {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32}
        self.s3.put_object(**self.object, Body=b"secret", **key)
        self.assertEqual(self.s3.get_object(**self.object, **key)["Body"].read(), b"secret")
        with self.assertRaisesRegex(ClientError, "secure connection"):
            self.plain.get_object(**self.object, **key)

    def test_status_and_metrics_need_authentication(self):
        pages = ("status", "metrics", "status?a=b", "ready")
        self.assertEqual([send(f"{SECURE}/-/{page}", OFFICE).status for page in pages], [401, 401, 401, 200])

    def test_tls_only_policy(self):
        self.deny_reads({"Bool": {"aws:SecureTransport": "false"}})
        self.assertEqual([self.read(client, OFFICE) for client in (self.s3, self.plain, self.direct, self.s3)], [200, 403, 403, 200])

    def test_tls_version_policy(self):
        self.deny_reads({"NumericLessThan": {"s3:TlsVersion": "1.3"}})
        self.assertEqual(self.read(self.s3, OFFICE, headers={}), 200)
        self.assertEqual(self.read(self.s3, OFFICE, newest=ssl.TLSVersion.TLSv1_2), 403)

    def test_source_address_policy(self):
        self.deny_reads({"NotIpAddress": {"aws:SourceIp": OFFICE}})
        self.assertEqual(self.read(self.s3, OFFICE, headers={}), 200)
        self.assertEqual([self.read(client, ELSEWHERE) for client in (self.s3, self.plain, self.direct)], [403, 403, 403])
        self.assertEqual(self.read(self.direct, "127.0.0.1", headers={"X-Forwarded-For": f"{OFFICE}, unknown"}), 403)

    def test_other_services(self):
        iam = boto3.client("iam")
        iam.create_user(UserName=self.bucket)
        condition = {"IpAddress": {"aws:SourceIp": OFFICE}, "Bool": {"aws:SecureTransport": "true"}}
        allowed = policy({"Effect": "Allow", "Action": "*", "Resource": "*", "Condition": condition})
        iam.put_user_policy(UserName=self.bucket, PolicyName="office", PolicyDocument=allowed)
        key = iam.create_access_key(UserName=self.bucket)["AccessKey"]
        user = boto3.Session(key["AccessKeyId"], key["SecretAccessKey"])
        calls = {
            "kms": lambda kms: kms.list_keys(),
            "iam": lambda iam: iam.list_users(),
            "sts": lambda sts: sts.get_federation_token(Name="guest"),
        }
        for service, call in calls.items():
            with coming_from(OFFICE):
                call(user.client(service))
            for source, url in ((ELSEWHERE, SECURE), (OFFICE, PLAIN)):
                with coming_from(source), self.assertRaisesRegex(ClientError, "AccessDenied"):
                    call(user.client(service, endpoint_url=url))

    def test_locations(self):
        upload = self.object | {"UploadId": self.s3.create_multipart_upload(**self.object)["UploadId"]}
        parts = [{"PartNumber": 1, "ETag": self.s3.upload_part(**upload, PartNumber=1, Body=b"x")["ETag"]}]
        done = self.s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
        self.assertEqual(done["Location"], f"{SECURE}/{self.bucket}/a")

        rule = {"Condition": {"KeyPrefixEquals": "old/"}, "Redirect": {"ReplaceKeyPrefixWith": "new/"}}
        site = {"IndexDocument": {"Suffix": "index.html"}, "RoutingRules": [rule]}
        host = self.bucket + ".example.org"
        self.s3.create_bucket(Bucket=host)
        self.s3.put_bucket_website(Bucket=host, WebsiteConfiguration=site)
        for url, scheme in ((SECURE, "https"), (PLAIN, "http")):
            self.assertEqual(send(url + "/old/a", OFFICE, CLAIMS | {"Host": host}).getheader("Location"), f"{scheme}://{host}/new/a")

    def test_logs(self):
        with coming_from(ELSEWHERE):
            request = boto3.client("s3").put_bucket_tagging(Bucket=self.bucket, Tagging={"TagSet": [{"Key": "k", "Value": "v"}]})
        request_id = request["ResponseMetadata"]["RequestId"]
        self.assertRegex(self.logged("access.log", request_id), f"] {ELSEWHERE} .* TLSv1.3 ")
        self.assertIn(f'"sourceIPAddress":"{ELSEWHERE}"', self.logged("audit.log", request_id))

    def logged(self, name, request_id):
        deadline = time.monotonic() + 30
        while time.monotonic() < deadline:
            for line in pathlib.Path(os.environ["NODE_DATA"], name).read_text().splitlines(keepends=True):
                if request_id in line and line.endswith("\n"):
                    return line
            time.sleep(0.05)
        return self.fail(f"{name} lacks {request_id}")


if __name__ == "__main__":
    unittest.main()
