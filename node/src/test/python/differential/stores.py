"""The stores of a test, all on loopback: the two given Coffers, and MinIOs that it starts."""

import base64
import contextlib
import functools
import json
import os
import subprocess
import tempfile
import time
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError
from botocore.handlers import add_expect_header
from test_quotas import ENDPOINT, ROOT, manage, send

COMMAND = Path(__file__).resolve().parents[5] / "deploy/bin/coffer"
MINIO_PORTS = os.environ["MINIO_PORTS"].split()


class Store:
    def __init__(self, url, certificate=None, kms_key=None, keys=ROOT):
        self.url, self.certificate, self.kms_key, self.keys = url, certificate, kms_key, keys
        self.drive = None
        self.s3 = self.client("s3")
        # After an empty PUT to MinIO that expects 100 Continue, boto3 loses the headers of the next answer.
        self.s3.meta.events.unregister("before-call.s3", add_expect_header)
        self.s3.meta.events.register("before-sign.s3", hold_back_disposition)
        self.s3.meta.events.register("request-created.s3", add_disposition)

    def client(self, service):
        config = Config(retries={"total_max_attempts": 1}, request_checksum_calculation="when_required",
                        response_checksum_validation="when_required")
        return boto3.client(service, endpoint_url=self.url, verify=self.certificate and str(self.certificate), config=config,
                            aws_access_key_id=self.keys.access_key, aws_secret_access_key=self.keys.secret_key)

    def bucket(self, name, locked=False):
        self.s3.create_bucket(Bucket=name, ObjectLockEnabledForBucket=locked)
        self.versioning(name, "Enabled")
        return name

    def versioning(self, bucket, status):
        self.s3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": status})

    def as_site(self, name, **settings):
        trust = {"Authorities": self.certificate.read_text()} if self.certificate else {}
        manage("CreateTarget", Kind="site", Name=name, Endpoint=self.url, AccessKeyId=self.keys.access_key, Secret=self.keys.secret_key,
               **trust, **settings)
        return "arn:coffer:site:::" + name


def hold_back_disposition(request, **_):
    """It goes unsigned, since boto3 and the stores do not agree on how to sign odd spaces."""
    if "Content-Disposition" in request.headers:
        request.context["disposition"] = request.headers["Content-Disposition"]
        del request.headers["Content-Disposition"]


def add_disposition(request, **_):
    if "disposition" in request.context:
        request.headers["Content-Disposition"] = request.context["disposition"]


@functools.cache
def coffer(url=ENDPOINT):
    store = Store(url)
    store.kms_key = store.client("kms").create_key()["KeyMetadata"]["Arn"]
    return store


@contextlib.contextmanager
def minio(encrypts):
    """One that encrypts has TLS, without which it refuses SSE-C."""
    with tempfile.TemporaryDirectory(prefix="coffer-minio-") as folder:
        address = f"127.0.0.1:{MINIO_PORTS.pop()}"
        variables = {"PATH": os.environ["PATH"], "HOME": folder, "MINIO_BROWSER": "off", "MINIO_UPDATE": "off",
                     "MINIO_ROOT_USER": ROOT.access_key, "MINIO_ROOT_PASSWORD": ROOT.secret_key}
        store = Store(f"https://{address}", Path(folder, "public.crt"), "first") if encrypts else Store(f"http://{address}")
        store.drive = Path(folder, "data")
        if encrypts:
            variables["MINIO_KMS_SECRET_KEY"] = "first:" + base64.b64encode(os.urandom(32)).decode()
            subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -keyout private.key -out public.crt -subj /CN=minio"
                           " -addext subjectAltName=IP:127.0.0.1".split(), cwd=folder, check=True, capture_output=True)
        words = ["minio", "server", "--quiet", "--address", address, "--certs-dir", folder, store.drive]
        with subprocess.Popen(words, env=variables, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            try:
                until(lambda: answers(store), "the start of MinIO")
                yield store
            finally:
                process.kill()


def answers(store):
    with contextlib.suppress(BotoCoreError, ClientError):
        return store.s3.list_buckets()


def until(condition, what, seconds=120):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, f"still waiting for {what() if callable(what) else what}"
        time.sleep(0.1)
    return result


def command(*words, **variables):
    """The exit code and the output of coffer."""
    done = subprocess.run([COMMAND, *words], env=os.environ | {"COFFER_BUILD": "never"} | variables, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=600, check=False)
    return done.returncode, done.stdout


def policy(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": statements})


def role(name, source, destination, service="s3.amazonaws.com"):
    """With the permissions that AWS's guide gives a role for replication."""
    iam = coffer().client("iam")
    trust = policy({"Effect": "Allow", "Principal": {"Service": service}, "Action": "sts:AssumeRole"})
    arn = iam.create_role(RoleName=name, AssumeRolePolicyDocument=trust)["Role"]["Arn"]
    reads = ["s3:GetObjectVersionForReplication", "s3:GetObjectVersionTagging", "s3:GetObjectRetention", "s3:GetObjectLegalHold"]
    iam.put_role_policy(RoleName=name, PolicyName="replicate", PolicyDocument=policy(
        {"Effect": "Allow", "Action": reads, "Resource": f"arn:aws:s3:::{source}/*"},
        {"Effect": "Allow", "Action": ["s3:ReplicateObject", "s3:ReplicateDelete"], "Resource": f"arn:aws:s3:::{destination}/*"},
        {"Effect": "Allow", "Action": ["kms:Decrypt", "kms:Encrypt", "kms:GenerateDataKey"], "Resource": "*"}))
    return arn


def rule(destination, kms_key=None, markers=True, priority=1):
    made = {"ID": destination, "Status": "Enabled", "Priority": priority, "Filter": {},
            "DeleteMarkerReplication": {"Status": "Enabled" if markers else "Disabled"},
            "Destination": {"Bucket": "arn:aws:s3:::" + destination}}
    if kms_key:
        made["SourceSelectionCriteria"] = {"SseKmsEncryptedObjects": {"Status": "Enabled"}}
        made["Destination"]["EncryptionConfiguration"] = {"ReplicaKmsKeyID": kms_key}
    return made


def replicate(bucket, role, rules, store=None):
    (store or coffer()).s3.put_bucket_replication(Bucket=bucket, ReplicationConfiguration={"Role": role, "Rules": rules})


def status(bucket, resync=False, keys=ROOT):
    """The elements of the first rule's status, and the count for each reason of leaving versions out."""
    request = AWSRequest("POST" if resync else "GET", f"{ENDPOINT}/{bucket}?replication-{'resync' if resync else 'status'}")
    S3SigV4Auth(keys, "s3", "us-east-1").add_auth(request)
    first = ElementTree.fromstring(send(request)[1]).find("{*}Rule")
    left_out = {some.findtext("{*}Reason"): int(some.findtext("{*}Versions")) for some in first.findall("{*}LeftOut")}
    return {element.tag.rpartition("}")[2]: element.text for element in first.iter()} | {"LeftOut": left_out}


def settled(bucket, resync=False, keys=ROOT):
    def idle():
        now = status(bucket, keys=keys)
        return now["Waiting"] == "0" and now.get("Finished") != "false" and now

    status(bucket, resync, keys)
    return until(idle, lambda: status(bucket, keys=keys))
