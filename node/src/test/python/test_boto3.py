"""Directory and general purpose buckets through boto3, with no client setting but endpoint, region and credentials."""

import base64
import io
import json
import os
import unittest
import urllib.error
import urllib.request

import boto3
from boto3.s3.transfer import TransferConfig
from botocore.config import Config
from botocore.exceptions import ClientError

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
BUCKET = "boto--zone1-az1--x-s3"
CREATION = {
    "Location": {"Type": "AvailabilityZone", "Name": "zone1-az1"},
    "Bucket": {"DataRedundancy": "SingleAvailabilityZone", "Type": "Directory"},
}

def client(**named):
    return boto3.client("s3", endpoint_url=ENDPOINT, **named)


def upload(post, content):
    """Sends a file as a browser does, by the form of generate_presigned_post."""
    parts = [f'--b\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n'
             for name, value in post["fields"].items()]
    parts.append('--b\r\nContent-Disposition: form-data; name="file"; filename="a.txt"\r\n\r\n')
    form = "".join(parts).encode() + content + b"\r\n--b--\r\n"
    request = urllib.request.Request(
        post["url"], data=form, headers={"Content-Type": "multipart/form-data; boundary=b"})
    with urllib.request.urlopen(request) as answer:
        return answer.status


class DirectoryBucket(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.s3 = client()
        cls.s3.create_bucket(Bucket=BUCKET, CreateBucketConfiguration=CREATION)

    def code(self, call, **named):
        with self.assertRaises(ClientError) as refused:
            call(**named)
        return refused.exception.response["Error"]["Code"]

    def test_one_client_sets_encryption_and_writes(self):
        bucket = "lazy--zone1-az1--x-s3"
        kms = boto3.client("kms", endpoint_url=ENDPOINT)
        arn = kms.create_key()["KeyMetadata"]["Arn"]
        s3 = client()
        s3.create_bucket(Bucket=bucket, CreateBucketConfiguration=CREATION)
        s3.put_bucket_encryption(
            Bucket=bucket,
            ServerSideEncryptionConfiguration={"Rules": [{
                "ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": arn}}]})
        put = s3.put_object(Bucket=bucket, Key="k", Body=b"x")
        self.assertEqual((arn, True), (put["SSEKMSKeyId"], put["BucketKeyEnabled"]))

    def test_an_upload_after_an_empty_one(self):
        patient = client(config=Config(read_timeout=10, retries={"total_max_attempts": 1}))
        for body in (b"", b"x", b"", b"y"):
            patient.put_object(Bucket=BUCKET, Key="init", Body=body)
        self.assertEqual(b"y", patient.get_object(Bucket=BUCKET, Key="init")["Body"].read())

    def test_transfer_in_parallel_parts(self):
        content = os.urandom(26 * 1024 * 1024)
        config = TransferConfig(multipart_threshold=8 << 20, multipart_chunksize=8 << 20, max_concurrency=4)
        self.s3.upload_fileobj(io.BytesIO(content), BUCKET, "parallel", Config=config)
        got = io.BytesIO()
        self.s3.download_fileobj(BUCKET, "parallel", got, Config=config)
        self.assertEqual(content, got.getvalue())

    def test_virtual_host_style(self):
        port = ENDPOINT.rsplit(":", 1)[1]
        s3 = boto3.client("s3", endpoint_url=f"http://s3.coffer.test:{port}")
        s3.put_object(Bucket=BUCKET, Key="vhost/a b", Body=b"host")
        self.assertEqual(b"host", s3.get_object(Bucket=BUCKET, Key="vhost/a b")["Body"].read())

    def test_without_sessions(self):
        s3 = client(config=Config(s3={"disable_s3_express_session_auth": True}))
        s3.put_object(Bucket=BUCKET, Key="iam", Body=b"iam")
        s3 = client(config=Config(signature_version="s3v4"))
        self.assertEqual(b"iam", s3.get_object(Bucket=BUCKET, Key="iam")["Body"].read())

    def test_presigned_urls(self):
        self.s3.put_object(Bucket=BUCKET, Key="signed", Body=b"signed")
        url = self.s3.generate_presigned_url("get_object", Params={"Bucket": BUCKET, "Key": "signed"})
        with urllib.request.urlopen(url) as got:
            self.assertEqual(b"signed", got.read())
        with self.assertRaises(urllib.error.HTTPError) as refused:
            urllib.request.urlopen(url.replace("/signed?", "/other?"))
        self.assertEqual(403, refused.exception.code)
        refused.exception.close()
        url = self.s3.generate_presigned_url("put_object", Params={"Bucket": BUCKET, "Key": "put"})
        request = urllib.request.Request(url, data=b"by url", method="PUT")
        request.add_header("Content-Type", "")
        urllib.request.urlopen(request).close()
        self.assertEqual(b"by url", self.s3.get_object(Bucket=BUCKET, Key="put")["Body"].read())

    def test_presigned_post(self):
        post = self.s3.generate_presigned_post(BUCKET, "form/${filename}")
        self.assertEqual(204, upload(post, b"form"))
        self.assertEqual(b"form", self.s3.get_object(Bucket=BUCKET, Key="form/a.txt")["Body"].read())

    def test_when_required_checksums(self):
        s3 = client(config=Config(request_checksum_calculation="when_required"))
        s3.put_object(Bucket=BUCKET, Key="bare", Body=b"bare")
        self.assertEqual(b"bare", s3.get_object(Bucket=BUCKET, Key="bare")["Body"].read())

    def test_explicit_read_only_session(self):
        s3 = self.s3
        session = s3.create_session(Bucket=BUCKET, SessionMode="ReadOnly")
        self.assertEqual("AES256", session["ServerSideEncryption"])
        self.assertEqual({"SessionToken", "SecretAccessKey", "AccessKeyId", "Expiration"},
                         set(session["Credentials"]))

    def test_unsupported_features_say_so(self):
        s3 = self.s3
        self.assertEqual("NotImplemented", self.code(
            s3.put_object, Bucket=BUCKET, Key="t", Body=b"", Tagging="a=b"))
        self.assertEqual("NotImplemented", self.code(s3.get_bucket_versioning, Bucket=BUCKET))
        self.assertEqual("NotImplemented", self.code(s3.get_bucket_acl, Bucket=BUCKET))

    def test_errors_name_what_is_wrong(self):
        s3 = self.s3
        self.assertEqual("NoSuchKey", self.code(s3.get_object, Bucket=BUCKET, Key="none"))
        self.assertEqual("NoSuchUpload", self.code(
            s3.list_parts, Bucket=BUCKET, Key="none", UploadId="none"))
        self.assertEqual("NoSuchBucket", self.code(
            s3.put_object, Bucket="none--zone1-az1--x-s3", Key="k", Body=b""))
        self.assertEqual("BucketAlreadyOwnedByYou", self.code(
            s3.create_bucket, Bucket=BUCKET, CreateBucketConfiguration=CREATION))

    def test_policy_text_is_checked(self):
        self.assertEqual("MalformedPolicy", self.code(
            self.s3.put_bucket_policy, Bucket=BUCKET, Policy="{"))
        self.assertEqual("MalformedPolicy", self.code(
            self.s3.put_bucket_policy, Bucket=BUCKET, Policy=json.dumps({
                "Version": "2012-10-17",
                "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                               "Resource": "*"}]})))


class GeneralPurposeBucket(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.s3 = client()
        cls.s3.create_bucket(Bucket="boto-general")

    def test_etag_is_md5(self):
        put = self.s3.put_object(Bucket="boto-general", Key="k", Body=b"hello")
        self.assertEqual('"5d41402abc4b2a76b9719d911017c592"', put["ETag"])

    def test_presigned_post(self):
        s3 = client(config=Config(signature_version="s3v4"))
        post = s3.generate_presigned_post(
            "boto-general", "form/${filename}", Fields={"success_action_status": "201"},
            Conditions=[{"success_action_status": "201"}, ["content-length-range", 1, 4]])
        self.assertEqual(201, upload(post, b"form"))
        with self.assertRaises(urllib.error.HTTPError) as refused:
            upload(post, b"large")
        self.assertIn(b"EntityTooLarge", refused.exception.read())
        refused.exception.close()
        self.assertEqual(b"form", s3.get_object(Bucket="boto-general", Key="form/a.txt")["Body"].read())

    def test_list_and_delete(self):
        for name in ("a/1", "a/2", "b"):
            self.s3.put_object(Bucket="boto-general", Key="list/" + name, Body=b"")
        listed = self.s3.list_objects_v2(Bucket="boto-general", Prefix="list/a")
        self.assertEqual(["list/a/1", "list/a/2"], [o["Key"] for o in listed["Contents"]])
        self.s3.delete_objects(Bucket="boto-general", Delete={
            "Objects": [{"Key": o["Key"]} for o in listed["Contents"]], "Quiet": True})
        self.assertEqual(1, self.s3.list_objects_v2(Bucket="boto-general", Prefix="list/")["KeyCount"])

    def test_default_encryption_is_reported(self):
        rule = self.s3.get_bucket_encryption(Bucket="boto-general")[
            "ServerSideEncryptionConfiguration"]["Rules"][0]
        self.assertEqual("AES256", rule["ApplyServerSideEncryptionByDefault"]["SSEAlgorithm"])

    def test_multipart_etag(self):
        config = TransferConfig(multipart_threshold=5 << 20, multipart_chunksize=5 << 20)
        self.s3.upload_fileobj(io.BytesIO(b"m" * (11 << 20)), "boto-general", "multi", Config=config)
        self.assertTrue(self.s3.head_object(Bucket="boto-general", Key="multi")["ETag"].endswith('-3"'))

    def test_a_bucket_named_minio_keeps_the_keys_that_are_paths_of_minio(self):
        self.s3.create_bucket(Bucket="minio")
        for key in ("health/live", "admin/v3/info"):
            self.s3.put_object(Bucket="minio", Key=key, Body=b"own")
            self.assertEqual(b"own", self.s3.get_object(Bucket="minio", Key=key)["Body"].read())

    def test_context_is_replayed(self):
        kms = boto3.client("kms", endpoint_url=ENDPOINT)
        arn = kms.create_key()["KeyMetadata"]["Arn"]
        context = base64.b64encode(b'{"team":"blue"}').decode()
        self.s3.put_object(Bucket="boto-general", Key="ctx", Body=b"c", ServerSideEncryption="aws:kms",
                           SSEKMSKeyId=arn, SSEKMSEncryptionContext=context)
        self.assertEqual(b"c", self.s3.get_object(Bucket="boto-general", Key="ctx")["Body"].read())


class AccessPoints(unittest.TestCase):
    """By alias, name and ARN, which boto3 turns into a host name."""

    @classmethod
    def setUpClass(cls):
        named = f"http://s3.coffer.test:{ENDPOINT.rsplit(':', 1)[1]}"
        cls.s3 = client()
        cls.named = boto3.client("s3", endpoint_url=named)
        cls.control = boto3.client("s3control", endpoint_url=named)

    def create(self, name, bucket, **more):
        return self.control.create_access_point(AccountId="000000000000", Name=name, Bucket=bucket, **more)

    def code(self, call, **named):
        with self.assertRaises(ClientError) as refused:
            call(**named)
        return refused.exception.response["Error"]["Code"]

    def test_general_purpose_bucket(self):
        self.s3.create_bucket(Bucket="pointed")
        made = self.create("point", "pointed")
        arn, alias = made["AccessPointArn"], made["Alias"]
        shown = self.control.get_access_point(AccountId="000000000000", Name="point")
        self.assertEqual({"ipv4": self.control.meta.endpoint_url.removeprefix("http://")}, shown["Endpoints"])
        self.assertEqual("InvalidRequest", self.code(self.create, name="astray", bucket="absent"))
        self.named.put_object(Bucket=arn, Key="a b", Body=b"point")
        self.named.copy_object(Bucket=arn, Key="copy", CopySource={"Bucket": arn, "Key": "a b"})
        self.assertEqual(b"point", self.s3.get_object(Bucket=alias, Key="copy")["Body"].read())
        self.s3.delete_objects(Bucket="pointed", Delete={"Objects": [{"Key": "a b"}, {"Key": "copy"}]})
        self.assertEqual("BucketHasAccessPointsAttached", self.code(self.s3.delete_bucket, Bucket="pointed"))
        self.control.delete_access_point(AccountId="000000000000", Name="point")
        self.s3.delete_bucket(Bucket="pointed")

    def test_scope_of_directory_bucket(self):
        bucket, point = "pointed--zone1-az1--x-s3", "point--zone1-az1--xa-s3"
        self.s3.create_bucket(Bucket=bucket, CreateBucketConfiguration=CREATION)
        self.create(point, bucket, Scope={"Prefixes": ["in/"], "Permissions": ["PutObject"]})
        self.s3.put_object(Bucket=point, Key="in/a", Body=b"x")
        self.assertEqual("AccessDenied", self.code(self.s3.put_object, Bucket=point, Key="out", Body=b"x"))
        self.assertEqual("AccessDenied", self.code(self.s3.get_object, Bucket=point, Key="in/a"))

    def test_plain_files_are_not_called_encrypted(self):
        file = {"Bucket": self.create("plain", "fsx:plain")["Alias"], "Key": "a"}
        answers = [self.s3.put_object(**file, Body=b"file", ServerSideEncryption="aws:fsx")]
        answers += [self.s3.head_object(**file), self.s3.get_object(**file)]
        answers.append(self.s3.copy_object(**file | {"Key": "b"}, CopySource=file))
        answers.append(self.s3.create_multipart_upload(**file))
        upload = file | {"UploadId": answers[-1]["UploadId"]}
        answers.append(self.s3.upload_part(**upload, PartNumber=1, Body=b"part"))
        parts = {"Parts": [{"PartNumber": 1, "ETag": answers[-1]["ETag"]}]}
        answers.append(self.s3.complete_multipart_upload(**upload, MultipartUpload=parts))
        self.assertEqual([None] * 7, [answer.get("ServerSideEncryption") for answer in answers])

    def test_file_system(self):
        files = self.create("files", "fsx:shared")["Alias"]
        put = self.s3.put_object(Bucket=files, Key="a/b", Body=b"file", ServerSideEncryption="aws:fsx")
        self.assertEqual("aws:fsx", put["ServerSideEncryption"])
        content = os.urandom(9 << 20)
        self.s3.upload_fileobj(io.BytesIO(content), files, "parts")
        got = io.BytesIO()
        self.s3.download_fileobj(files, "parts", got)
        self.assertEqual(content, got.getvalue())
        listed = self.s3.list_objects_v2(Bucket=files, Delimiter="/")
        self.assertEqual((["a/"], ["parts"]), (
            [each["Prefix"] for each in listed["CommonPrefixes"]], [each["Key"] for each in listed["Contents"]]))
        self.assertEqual("InvalidArgument", self.code(
            self.s3.put_object, Bucket=files, Key="a", Body=b"x", ServerSideEncryption="AES256"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
