"""Orders in a directory bucket, while their S3 fails.

Start a lab, set the variables that it prints, and run: pytest test_orders.py
"""

import os
import urllib.error
import urllib.request

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
BUCKET = "lab--zone1-az1--x-s3"


def lab(method, page, body=""):
    """Asks the lab; a mistake in a fault's name is an HTTP error with a suggestion."""
    request = urllib.request.Request(f"{ENDPOINT}/-/lab/{page}", body.encode(), method=method)
    with urllib.request.urlopen(request) as answer:
        return answer.read().decode()


@pytest.fixture
def inject():
    yield lambda fault: lab("POST", "faults", fault)
    lab("DELETE", "faults")


@pytest.fixture
def s3():
    # The default of three attempts is too few while a third of the requests fail.
    return boto3.client("s3", config=Config(retries={"mode": "standard", "total_max_attempts": 10}))


def test_orders_survive_a_throttled_bucket(s3, inject):
    inject("slow-down 30% of PutObject")
    for number in range(10):
        s3.put_object(Bucket=BUCKET, Key=f"orders/{number}", Body=b"book")
    assert s3.list_objects_v2(Bucket=BUCKET, Prefix="orders/")["KeyCount"] == 10


def test_an_ended_session_reaches_the_application(s3, inject):
    s3.put_object(Bucket=BUCKET, Key="orders/new", Body=b"book")
    inject("session-ends zone1-az1 1ms")
    with pytest.raises(ClientError, match="AccessDenied"):
        s3.put_object(Bucket=BUCKET, Key="orders/new", Body=b"book")


def test_mistakes_are_explained(inject):
    with pytest.raises(urllib.error.HTTPError) as refused:
        inject("zone-dwon zone1-az1")
    assert "did you mean zone-down?" in refused.value.read().decode()
