"""A user's own settings and early clients lead nowhere but to the lab. deploy/package/check-kit runs this against the wheel.

The user's real store is played by a socket on loopback, which no test may connect to.
"""

import os
import select
import socket
import subprocess
import sys
import tempfile
import urllib.request
from pathlib import Path

import boto3
import pytest
from botocore.exceptions import ClientError
from coffer_pytest import IsolationError, hosts

REAL = socket.create_server(("127.0.0.1", 0))
REAL_URL = f"http://127.0.0.1:{REAL.getsockname()[1]}"
HOME = tempfile.TemporaryDirectory()
Path(HOME.name, "config").write_text(
    f"[profile real]\nregion = ap-south-1\nendpoint_url = {REAL_URL}\naws_access_key_id = REAL\naws_secret_access_key = real\n"
)
SETTINGS = {"AWS_CONFIG_FILE": f"{HOME.name}/config", "AWS_PROFILE": "real", "AWS_ENDPOINT_URL_S3": REAL_URL, "AWS_MAX_ATTEMPTS": "5"}
os.environ.update(SETTINGS, AWS_EC2_METADATA_DISABLED="true")

EARLY_SESSION = boto3.Session()
EARLY_S3 = EARLY_SESSION.client("s3")
EARLY_KMS = boto3.client("kms")
assert EARLY_S3.meta.endpoint_url == EARLY_KMS.meta.endpoint_url == REAL_URL


@pytest.fixture(autouse=True)
def real_store_is_untouched():
    yield
    assert select.select([REAL], [], [], 0)[0] == []


@pytest.fixture
def bucket():
    """Does not depend on the fixture coffer, and comes before it."""
    boto3.client("s3").create_bucket(Bucket="early")
    yield "early"
    boto3.client("s3").head_bucket(Bucket="early")


def test_fixtures_before_and_after_use_the_lab(bucket, coffer):
    coffer.client().head_bucket(Bucket=bucket)


@pytest.mark.parametrize("key", ["first", "after-a-reset"])
def test_early_clients_use_the_lab(coffer, key):
    EARLY_S3.put_object(Bucket=coffer.directory_bucket, Key=key, Body=b"x")
    assert EARLY_SESSION.client("s3").list_objects_v2(Bucket=coffer.directory_bucket)["KeyCount"] == 1
    assert f":{coffer.region}:" in EARLY_KMS.create_key()["KeyMetadata"]["Arn"]


def test_an_early_client_presigns_for_the_lab(coffer, bucket):
    EARLY_S3.put_object(Bucket=bucket, Key="k", Body=b"x")
    url = EARLY_S3.generate_presigned_url("get_object", {"Bucket": bucket, "Key": "k"})
    assert url.startswith(coffer.endpoint)
    assert urllib.request.urlopen(url).read() == b"x"


def test_users_of_the_lab_keep_their_credentials(coffer):
    iam = coffer.client("iam")
    iam.create_user(UserName="guest")
    key = iam.create_access_key(UserName="guest")["AccessKey"]
    guest = boto3.client("s3", aws_access_key_id=key["AccessKeyId"], aws_secret_access_key=key["SecretAccessKey"])
    with pytest.raises(ClientError, match="AccessDenied"):
        guest.list_buckets()


@pytest.mark.coffer
def test_child_processes_get_only_the_lab():
    variables = subprocess.check_output([sys.executable, "-c", "import os; print(os.environ)"], text=True)
    assert REAL_URL not in variables and "AWS_PROFILE" not in variables and HOME.name not in variables
    assert "AWS_MAX_ATTEMPTS" in variables


def test_other_tests_have_the_users_settings():
    assert {name: os.environ[name] for name in SETTINGS} == SETTINGS
    assert "COFFER_LAB_URL" not in os.environ


def test_a_missing_service_is_named(coffer):
    with pytest.raises(IsolationError, match="Coffer has no dynamodb"):
        boto3.client("dynamodb").list_tables()


def test_s3_control_needs_no_dns(coffer):
    account = coffer.client("sts").get_caller_identity()["Account"]
    assert coffer.client("s3control").list_access_points(AccountId=account)["AccessPointList"] == []


def test_the_names_of_aws_never_reach_the_resolver(monkeypatch):
    asked = []
    monkeypatch.setattr(socket, "getaddrinfo", lambda host, port: asked.append(host))
    hosts.guard(monkeypatch)
    for host in "b.s3.amazonaws.com", b"STS.AMAZONAWS.COM.", "kms.us-east-1.api.aws", "169.254.169.254":
        with pytest.raises(IsolationError):
            socket.getaddrinfo(host, 443)
    socket.getaddrinfo("localhost", 443)
    assert asked == ["localhost"]


def test_a_named_profile_leads_to_the_lab(coffer):
    s3 = boto3.Session(profile_name="real").client("s3")
    s3.create_bucket(Bucket="by-profile")
    coffer.client().head_bucket(Bucket="by-profile")
