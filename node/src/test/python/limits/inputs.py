"""What the probes share. Each function that makes a request returns what sends it."""

import functools
import json
import re

from botocore.credentials import Credentials
from effects.requests import Reply, Request, allow, document
from effects.scenes import done, managing
from model_walk.api import ROOT, exchange, md5, s3
from model_walk.walk import fresh


def call(api, operation, caller=ROOT, **members):
    return functools.partial(Request(api, operation, api.serialize(operation, members), members).send, caller)


def with_body(api, operation, body, **members):
    """A request of the operation whose body is given as text."""
    return Request(api, operation, api.serialize(operation, members) | {"body": body}, members).send


def signed(method, target, body="", headers=None):
    """A request to S3."""
    content = body.encode()
    headers = ({"Content-MD5": md5(content)} if content else {}) | (headers or {})
    message = {"method": method, "url_path": target, "query_string": {}, "headers": headers, "body": content}
    return Request(s3, "GetObject", message, {}).send


def unsigned(method, target, body=b"", headers=None):
    return lambda: Reply.of(exchange(method, target, body, headers or {}))


def succeeded(send):
    reply = send()
    assert reply.status < 300, reply
    return reply.body


def text_of(name, xml):
    return re.search(f"<{name}>(.*?)</{name}>", xml)[1]


def new_bucket(**members):
    name = fresh()
    s3("CreateBucket", Bucket=name, **members)
    return name


@functools.cache
def plain_bucket():
    return new_bucket()


@functools.cache
def public_bucket():
    """Anybody may read and write it. It has the object k."""
    name = new_bucket()
    s3("DeletePublicAccessBlock", Bucket=name)
    s3("PutBucketPolicy", Bucket=name, Policy=document(allow(["s3:GetObject", "s3:PutObject"], f"arn:aws:s3:::{name}/*", Principal="*")))
    s3("PutObject", Bucket=name, Key="k", Body=b"k" * 4096)
    return name


def new_account():
    """The ID and the keys of an account that has nothing yet."""
    answer = done(managing("CreateAccount", AccountName=fresh()))
    return re.search(r">(\d{12})<", answer)[1], Credentials(text_of("AccessKeyId", answer), text_of("SecretAccessKey", answer))


def filled(size, head, item, tail, blank=" "):
    """An ASCII text of exactly this size, with as many items as fit. `item` makes the one with a given number."""
    items, left = [], size - len(head) - len(tail)
    while len(one := item(len(items))) <= left:
        items.append(one)
        left -= len(one)
    return head + "".join(items) + blank * left + tail


def policy_of(size, statement):
    """A policy of exactly this size without white space: one statement, whose condition has as many patterns as fit."""
    whole = json.dumps({"Version": "2012-10-17", "Statement": [statement | {"Condition": {"StringNotLike": {"aws:UserAgent": ["@"]}}}]},
                       separators=(",", ":"))
    head, tail = whole.split("@")
    return filled(size, head, lambda number: f'*{number}*","', "x" + tail, "x")


def nested(depth):
    """A JSON object with so many levels."""
    return '{"a":' + "[" * (depth - 1) + "]" * (depth - 1) + "}"


def tags(count, key="Key", value="Value"):
    return [{key: f"{number:x}".ljust(128, "k"), value: "v" * 256} for number in range(count)]
