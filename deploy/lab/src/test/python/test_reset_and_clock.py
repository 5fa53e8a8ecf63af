"""Reset, the clock and AWS's names, as the tests of an application meet them. ResetAndClockIT runs this.

The environment names the launcher in COFFER. With LAB_ZONE_IDS, such as euw1-az1,euw1-az3, the lab is a cluster.
"""

import json
import os
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError

ZONES = os.environ.get("LAB_ZONE_IDS", "euw1-az1").split(",")
DIRECTORY = f"orders--{ZONES[-1]}--x-s3"
CONFIGURATION = f"""
region = eu-west-1
kms-keys = [{{ alias = alias/orders }}]
queues = [{{
  name = events
  policy {{ Statement = [{{ Effect = Allow, Principal {{ Service = s3.amazonaws.com }}, Action = "sqs:SendMessage", Resource = "*" }}] }}
}}]
buckets = [
  {DIRECTORY}
  {{
    name = orders
    encryption {{ algorithm = "aws:kms", key = alias/orders }}
    notifications {{ QueueConfigurations = [
      {{ QueueArn = "arn:aws:sqs:eu-west-1:000000000000:events", Events = ["s3:ObjectCreated:*", "s3:ObjectRemoved:*"] }}
    ] }}
  }}
]
"""
IN_REGION = {"CreateBucketConfiguration": {"LocationConstraint": "eu-west-1"}}
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def without_account(request: Any, **_: object) -> None:
    """S3 Control has the account in its host name, which would need DNS."""
    request.url = request.url.replace("//000000000000.", "//")


@dataclass
class Lab:
    described: dict[str, Any]
    session: Any
    configuration: Path

    def client(self, service: str, signature: str | None = None, **keys: str) -> Any:
        config = Config(retries={"total_max_attempts": 1}, signature_version=signature)
        made = self.session.client(service, endpoint_url=self.described["endpoint"], config=config, **keys)
        made.meta.events.register("before-sign.s3-control", without_account)
        return made

    def control(self, method: str, page: str, body: str = "") -> Any:
        url = f"{self.described['endpoint']}/-/lab/{page}"
        with DIRECT.open(urllib.request.Request(url, body.encode() or None, method=method)) as answer:
            return json.loads(answer.read() or "null")

    def advance(self, span: str) -> None:
        self.control("POST", f"clock?advance={span}")

    def now(self) -> datetime:
        return datetime.fromisoformat(self.control("GET", "clock")["now"])

    def command(self, *words: str) -> subprocess.CompletedProcess[str]:
        line = [os.environ["COFFER"], "lab", words[0], "--folder", self.described["folder"], *words[1:]]
        return subprocess.run(line, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def started(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    file = tmp_path_factory.mktemp("lab") / "coffer.conf"
    file.write_text(CONFIGURATION)
    line = [os.environ["COFFER"], "lab", "up", "--attached", "--strict", "--zone-ids", ",".join(ZONES), "--config", str(file)]
    with subprocess.Popen(line, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout
        described = json.loads(process.stdout.readline())
        yield Lab(described, boto3.Session(described["accessKeyId"], described["secretAccessKey"], None, described["region"]), file)
        with open(f"{described['folder']}/processes") as listed:
            pids = [int(entry.split()[0]) for entry in listed]
    assert process.returncode == 0
    assert not os.path.exists(described["folder"])
    for pid in pids:
        with pytest.raises(ProcessLookupError):
            os.kill(pid, 0)


@pytest.fixture
def lab(started: Lab) -> Lab:
    started.control("POST", "reset")
    return started


@contextmanager
def refused(code: str) -> Iterator[None]:
    with pytest.raises(ClientError) as caught:
        yield
    assert caught.value.response["Error"]["Code"] == code


def status(url: str) -> int:
    try:
        with DIRECT.open(url) as answer:
            return int(answer.status)
    except urllib.error.HTTPError as error:
        return error.code


def keys_of(credentials: dict[str, str]) -> dict[str, str]:
    return {
        "aws_access_key_id": credentials["AccessKeyId"],
        "aws_secret_access_key": credentials["SecretAccessKey"],
        "aws_session_token": credentials.get("SessionToken", ""),
    }


def state(lab: Lab) -> dict[str, Any]:
    s3, kms, iam, sqs = (lab.client(service) for service in ("s3", "kms", "iam", "sqs"))
    buckets = [bucket["Name"] for bucket in s3.list_buckets()["Buckets"] + s3.list_directory_buckets()["Buckets"]]
    queues = sqs.list_queues().get("QueueUrls", [])
    counted = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"]
    return {
        "buckets": {
            name: (s3.list_objects_v2(Bucket=name)["KeyCount"], s3.list_multipart_uploads(Bucket=name).get("Uploads"))
            for name in buckets
        },
        "versioning": s3.get_bucket_versioning(Bucket="orders").get("Status"),
        "keys": [kms.describe_key(KeyId=key["KeyId"])["KeyMetadata"]["KeyState"] for key in kms.list_keys()["Keys"]],
        "aliases": [alias["AliasName"] for alias in kms.list_aliases()["Aliases"]],
        "identities": iam.list_users()["Users"] + iam.list_roles()["Roles"],
        "queues": {url: sqs.get_queue_attributes(QueueUrl=url, AttributeNames=counted)["Attributes"] for url in queues},
        "jobs": lab.client("s3control").list_jobs(AccountId="000000000000").get("Jobs", []),
        "faults": lab.control("GET", "faults"),
        "clock": lab.control("GET", "clock")["offsetSeconds"],
    }


def test_reset_leaves_only_what_is_declared(lab: Lab) -> None:
    declared = state(lab)
    assert set(declared["buckets"]) == {"orders", DIRECTORY, *(f"lab--{zone}--x-s3" for zone in ZONES)}
    s3, kms, iam, sqs = (lab.client(service) for service in ("s3", "kms", "iam", "sqs"))
    s3.create_bucket(Bucket="locked", ObjectLockEnabledForBucket=True, **IN_REGION)
    until = lab.now() + timedelta(days=365 * 90)
    s3.put_object(Bucket="locked", Key="a", ObjectLockMode="COMPLIANCE", ObjectLockRetainUntilDate=until)
    s3.put_object(Bucket="locked", Key="a", ObjectLockLegalHoldStatus="ON", ServerSideEncryption="aws:kms")
    s3.delete_object(Bucket="locked", Key="a")
    for bucket in "orders", DIRECTORY:
        s3.put_object(Bucket=bucket, Key="folder/large", Body=bytes(100_000))
        upload = s3.create_multipart_upload(Bucket=bucket, Key="open")["UploadId"]
        s3.upload_part(Bucket=bucket, Key="open", UploadId=upload, PartNumber=1, Body=b"part")
    s3.put_bucket_versioning(Bucket="orders", VersioningConfiguration={"Status": "Enabled"})
    sqs.receive_message(QueueUrl=sqs.get_queue_url(QueueName="events")["QueueUrl"])
    sqs.create_queue(QueueName="own")
    kms.create_alias(AliasName="alias/own", TargetKeyId=kms.create_key()["KeyMetadata"]["KeyId"])
    kms.disable_key(KeyId=kms.describe_key(KeyId="alias/orders")["KeyMetadata"]["KeyId"])
    iam.create_user(UserName="alice")
    alice = lab.client("sts", **keys_of(iam.create_access_key(UserName="alice")["AccessKey"]))
    alice.get_caller_identity()
    trust = {"Statement": [{"Effect": "Allow", "Principal": {"Service": "batchoperations.s3.amazonaws.com"}, "Action": "sts:AssumeRole"}]}
    role = iam.create_role(RoleName="batch", AssumeRolePolicyDocument=json.dumps(trust))["Role"]["Arn"]
    lab.client("s3control").create_job(
        AccountId="000000000000",
        ConfirmationRequired=True,
        Operation={"S3DeleteObjectTagging": {}},
        Report={"Enabled": False},
        ManifestGenerator={"S3JobManifestGenerator": {"SourceBucket": "arn:aws:s3:::locked", "EnableManifestOutput": False}},
        Priority=1,
        RoleArn=role,
    )
    lab.control("POST", "faults", f"slow-down 100% at {ZONES[0]}")

    lab.control("POST", "reset")

    assert state(lab) == declared
    with refused("AccessDenied"):
        s3.list_objects_v2(Bucket=DIRECTORY)
    with refused("InvalidClientTokenId"):
        alice.get_caller_identity()
    s3.create_bucket(Bucket="locked", **IN_REGION)
    for bucket in "locked", "orders":
        s3.put_object(Bucket=bucket, Key="a", Body=b"new", ServerSideEncryption="aws:kms")
        assert s3.get_object(Bucket=bucket, Key="a")["Body"].read() == b"new"


def test_signatures_and_sessions_age(lab: Lab) -> None:
    s3 = lab.client("s3")
    s3.create_bucket(Bucket="plain", **IN_REGION)
    s3.put_object(Bucket="plain", Key="a")
    s3.list_objects_v2(Bucket=DIRECTORY)
    temporary = lab.client("sts", **keys_of(lab.client("sts").get_session_token(DurationSeconds=900)["Credentials"]))

    def presigned(seconds: int) -> list[str]:
        signers = lab.client("s3", "s3v4"), lab.client("s3", "s3")
        return [one.generate_presigned_url("get_object", {"Bucket": "plain", "Key": "a"}, seconds) for one in signers]

    before = presigned(600) + presigned(7200)
    lab.advance("1h")

    assert [status(url) for url in before + presigned(600)] == [403, 403, 200, 200, 200, 200]
    old = {"NumericGreaterThan": {"s3:signatureAge": "600000"}}
    deny = {"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::plain/*", "Condition": old}
    s3.put_bucket_policy(Bucket="plain", Policy=json.dumps({"Statement": [deny]}))
    assert [status(before[2]), status(presigned(600)[0])] == [403, 200]
    s3.get_object(Bucket="plain", Key="a")
    with refused("AccessDenied"):
        s3.list_objects_v2(Bucket=DIRECTORY)
    with refused("ExpiredToken"):
        temporary.get_caller_identity()
    lab.client("s3").list_objects_v2(Bucket=DIRECTORY)


def test_what_becomes_due_has_happened(lab: Lab) -> None:
    s3, kms, sqs = (lab.client(service) for service in ("s3", "kms", "sqs"))
    s3.create_bucket(Bucket="locked", ObjectLockEnabledForBucket=True, **IN_REGION)
    lock = {"ObjectLockMode": "COMPLIANCE", "ObjectLockRetainUntilDate": lab.now() + timedelta(days=30)}
    version = s3.put_object(Bucket="locked", Key="a", **lock)["VersionId"]
    rules = [{"ID": "old", "Status": "Enabled", "Filter": {"Prefix": ""}, "Expiration": {"Days": 30}}]
    s3.put_bucket_lifecycle_configuration(Bucket="orders", LifecycleConfiguration={"Rules": rules})
    s3.put_object(Bucket="orders", Key="a")
    queue = sqs.get_queue_url(QueueName="events")["QueueUrl"]
    hidden = sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10, VisibilityTimeout=600)["Messages"]
    rotated, deleted = (kms.create_key()["KeyMetadata"]["KeyId"] for _ in range(2))
    kms.enable_key_rotation(KeyId=rotated)
    kms.schedule_key_deletion(KeyId=deleted, PendingWindowInDays=7)

    lab.advance("1d")
    assert len(sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10)["Messages"]) == len(hidden)
    s3.head_object(Bucket="orders", Key="a")
    with refused("AccessDenied"):
        s3.delete_object(Bucket="locked", Key="a", VersionId=version)

    assert lab.command("clock", "--advance", "1y").stdout.startswith(f"{lab.now():%Y-%m}")
    assert s3.list_objects_v2(Bucket="orders")["KeyCount"] == 0
    s3.delete_object(Bucket="locked", Key="a", VersionId=version)
    assert len(kms.list_key_rotations(KeyId=rotated)["Rotations"]) == 1
    with refused("NotFoundException"):
        kms.describe_key(KeyId=deleted)

    assert lab.command("reset").returncode == 0
    s3.put_object(Bucket="orders", Key="a")
    assert abs(s3.head_object(Bucket="orders", Key="a")["LastModified"].timestamp() - time.time()) < 60


def test_reports_and_access_logs_are_delivered(lab: Lab) -> None:
    s3 = lab.client("s3")
    s3.create_bucket(Bucket="reports", **IN_REGION)
    services = {"Service": ["s3.amazonaws.com", "logging.s3.amazonaws.com"]}
    allow = {"Effect": "Allow", "Principal": services, "Action": "s3:PutObject", "Resource": "arn:aws:s3:::reports/*"}
    s3.put_bucket_policy(Bucket="reports", Policy=json.dumps({"Statement": [allow]}))
    s3.put_bucket_logging(Bucket="orders", BucketLoggingStatus={"LoggingEnabled": {"TargetBucket": "reports", "TargetPrefix": "log/"}})
    target = {"S3BucketDestination": {"Bucket": "arn:aws:s3:::reports", "Format": "CSV", "Prefix": "list"}}
    daily = {"Id": "all", "IsEnabled": True, "IncludedObjectVersions": "Current", "Schedule": {"Frequency": "Daily"}, "Destination": target}
    s3.put_bucket_inventory_configuration(Bucket="orders", Id="all", InventoryConfiguration=daily)
    s3.put_object(Bucket="orders", Key="a")

    lab.advance("2d")
    assert [one["Prefix"] for one in s3.list_objects_v2(Bucket="reports", Delimiter="/")["CommonPrefixes"]] == ["list/", "log/"]


def test_run_refuses_a_lab_whose_configuration_has_changed(started: Lab) -> None:
    started.configuration.write_text(CONFIGURATION.replace("name = orders", "name = other"))
    try:
        run = started.command("run", "no-faults", "--", "true")
    finally:
        started.configuration.write_text(CONFIGURATION)
    assert (run.returncode, "has changed since the running lab started" in run.stderr) == (2, True)


@pytest.mark.parametrize("span", ["", "-1h", "soon", "201y", "9999999999999y"])
def test_a_wrong_advance_is_refused(started: Lab, span: str) -> None:
    with pytest.raises(urllib.error.HTTPError) as caught:
        started.advance(span)
    assert caught.value.code == 400


def test_run_uses_the_names_of_the_lab(lab: Lab, tmp_path: os.PathLike[str]) -> None:
    url = f"https://{DIRECTORY}.s3express-{ZONES[-1]}.eu-west-1.amazonaws.com/a"
    script = f'echo "$AWS_REGION ${{LANGUAGE-}}"; curl -sS -o /dev/null -w "%{{http_code}}" {url}'
    run = lab.command("run", "--proxy", "--report", f"{tmp_path}/report.html", "no-faults", "--", "sh", "-c", script)
    assert run.stdout == f"eu-west-1 {os.environ.get('LANGUAGE', '')}\n403", run.stderr
    other = lab.command("run", "--region", "us-west-2", "no-faults", "--", "true")
    assert (other.returncode, "is in the region eu-west-1" in other.stderr) == (2, True)
