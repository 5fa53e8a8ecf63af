"""Ten pairs of small programs for PairsIT: pairs.py PAIR correct|buggy

The two programs of a pair share a function, and differ only where it asks for `correct`. Both work
as long as nothing fails. None checks its own result, so the verdict is the lab's alone.
"""

import http.client
import json
import sys
import time
import urllib.parse
import uuid

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError, ConnectionClosedError

BUCKET = "lab--zone1-az1--x-s3"
FOLDER = "/".join(["pairs", *sys.argv[1:]])


def client(service="s3", attempts=10):
    return boto3.client(service, config=Config(retries={"mode": "standard", "total_max_attempts": attempts}))


def place(name):
    return {"Bucket": BUCKET, "Key": f"{FOLDER}/{name}"}


def read(s3, name):
    return s3.get_object(**place(name))["Body"].read()


def put(s3, name, body, unless, **condition):
    """Writes an object. Returns False if S3 answers with the error `unless`."""
    try:
        s3.put_object(**place(name), Body=body, **condition)
    except ClientError as error:
        if error.response["Error"]["Code"] != unless:
            raise
        return False
    return True


def by_hand(method, url, headers):
    """Sends a request to a presigned URL without an SDK, and returns the response."""
    parts = urllib.parse.urlsplit(url)
    connection = http.client.HTTPConnection(parts.netloc)
    connection.request(method, f"{parts.path}?{parts.query}", headers=headers)
    return connection.getresponse()


def counter(correct):
    """The bug: a failed condition is always taken for another writer's change."""
    s3 = client()
    s3.put_object(**place("count"), Body=json.dumps({"value": 0, "change": None}))
    for change in range(6):
        while True:
            found = s3.get_object(**place("count"))
            state = json.load(found["Body"])
            if correct and state["change"] == change:
                break
            body = json.dumps({"value": state["value"] + 1, "change": change})
            if put(s3, "count", body, "PreconditionFailed", IfMatch=found["ETag"]):
                break


def append(correct):
    """The bug: a record whose offset is refused is appended at the new end."""
    s3 = client()
    s3.put_object(**place("log"), Body=b"begin\n")
    for number in range(6):
        record = b"record %d\n" % number
        while True:
            log = read(s3, "log")
            if correct and record in log:
                break
            if put(s3, "log", record, "InvalidWriteOffset", WriteOffsetBytes=len(log)):
                break


def commit(correct):
    """The bug: a commit whose number is taken moves on to the next, even if it took that number itself."""
    s3 = client()
    number = 0
    for body in b"add a", b"add b":
        while True:
            number += 1
            if put(s3, number, body, "PreconditionFailed", IfNoneMatch="*") or (correct and read(s3, number) == body):
                break


def order(correct):
    """The bug: each attempt to store an order makes up a new ID."""
    s3 = client(attempts=1)
    name = uuid.uuid4()
    while True:
        try:
            s3.put_object(**place(name if correct else uuid.uuid4()), Body=b"one book")
            return
        except ConnectionClosedError:
            continue


def lock(correct):
    """The bug: the program gives up on a lock that it holds itself."""
    s3 = client()
    me = uuid.uuid4().bytes
    if not (put(s3, "lock", me, "PreconditionFailed", IfNoneMatch="*") or (correct and read(s3, "lock") == me)):
        sys.exit(3)
    s3.put_object(**place("work"), Body=b"done")
    s3.delete_object(**place("lock"))


def uploader(correct):
    """The bug: the first throttled upload ends the loop."""
    s3 = client(attempts=1)
    waiting = ["first", "second"]
    while waiting:
        if put(s3, waiting[0], b"photo", "SlowDown"):
            waiting.pop(0)
        elif correct:
            time.sleep(0.05)
        else:
            return


def conflict(correct):
    """The bug: a conflict is taken to mean that the object is there."""
    s3 = client()
    while not put(s3, "marker", b"done", "ConditionalRequestConflict", IfNoneMatch="*") and correct:
        pass


def copy(correct):
    """The bug: the status 200 is taken for a success, whatever the body says."""
    s3 = client()
    s3.put_object(**place("source"), Body=b"photo")
    source = f"{BUCKET}/{FOLDER}/source"
    signer = boto3.client("s3", config=Config(signature_version="s3v4"))
    url = signer.generate_presigned_url("copy_object", {**place("copy"), "CopySource": source})
    for _ in range(3):
        response = by_hand("PUT", url, {"x-amz-copy-source": source})
        body = response.read()
        if response.status == 200 and not (correct and b"<Error>" in body):
            return
    sys.exit(body.decode())


def download(correct):
    """The bug: the end of the connection is taken for the end of the object."""
    s3 = client()
    s3.put_object(**place("film"), Body=bytes(200_000))
    url = s3.generate_presigned_url("get_object", place("film"))
    while True:
        try:
            by_hand("GET", url, {}).read()
            return
        except (ConnectionResetError, http.client.IncompleteRead):
            if not correct:
                return


def secret(correct):
    """The bug: retries are turned off, and a throttled call of KMS leaves the secret empty."""
    try:
        body = client("kms", attempts=10 if correct else 1).generate_random(NumberOfBytes=32)["Plaintext"]
    except ClientError:
        body = b""
    client().put_object(**place("secret"), Body=body)


if __name__ == "__main__":
    globals()[sys.argv[1]]({"correct": True, "buggy": False}[sys.argv[2]])
