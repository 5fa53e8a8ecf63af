"""Requests made from a model alone. A boto3 client would add, check and correct parameters on its own."""

import atexit
import base64
import hashlib
import http.client
import os
import urllib.parse
from typing import NamedTuple

import botocore.session
from botocore.auth import S3SigV4Auth, SigV4Auth
from botocore.awsrequest import AWSRequest, HeadersDict
from botocore.credentials import Credentials
from botocore.parsers import create_parser
from botocore.serialize import create_serializer
from botocore.utils import percent_encode_sequence

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
REGION = os.environ["AWS_DEFAULT_REGION"]
ACCOUNT = "000000000000"
GUEST_ACCOUNT = "111111111111"
ROOT = Credentials(os.environ["AWS_ACCESS_KEY_ID"], os.environ["AWS_SECRET_ACCESS_KEY"])
GUEST = Credentials("AKIDGUEST", ROOT.secret_key)
MODELS = botocore.session.get_session()
CONNECTION = http.client.HTTPConnection(urllib.parse.urlsplit(ENDPOINT).netloc, timeout=30)
atexit.register(CONNECTION.close)


def md5(data):
    return base64.b64encode(hashlib.md5(data).digest()).decode()


class Answer(NamedTuple):
    status: int
    members: dict

    @property
    def code(self):
        """The error's code; None for success."""
        return self.members["Error"].get("Code", "") if self.status >= 300 else None

    @property
    def text(self):
        return " ".join(map(str, self.members.get("Error", {}).values()))


class Api:
    def __init__(self, name, model=None):
        self.name = name
        self.model = model or MODELS.get_service_model(name)
        self.protocol = self.model.resolved_protocol
        self.serializer = create_serializer(self.protocol, include_validation=False)
        self.parser = create_parser(self.protocol)

    def __call__(self, operation, **request):
        """The members of an answer that must be a success."""
        answer = self.call(operation, request)
        assert answer.code is None, (operation, answer)
        return answer.members

    def call(self, operation, request, caller=ROOT):
        return self.send(operation, self.serialize(operation, request), caller)

    def serialize(self, operation, request):
        return self.serializer.serialize_to_request(request, self.model.operation_model(operation))

    def send(self, operation, message, caller=ROOT):
        received = self.exchange(operation, message, caller)
        members = self.parser.parse(received, self.model.operation_model(operation).output_shape)
        del members["ResponseMetadata"]
        return Answer(received["status_code"], members)

    def exchange(self, operation, message, caller):
        model = self.model.operation_model(operation)
        body = message["body"]
        body = percent_encode_sequence(body) if isinstance(body, dict) else body
        body = body.encode() if isinstance(body, str) else body
        headers = {name: str(value) for name, value in message["headers"].items()}
        if model.http_checksum.get("requestChecksumRequired"):
            headers.setdefault("Content-MD5", md5(body))
        if self.name == "s3control":
            headers.setdefault("x-amz-account-id", ACCOUNT)
        target = message["url_path"]
        if message["query_string"]:
            target += ("&" if "?" in target else "?") + percent_encode_sequence(message["query_string"])
        request = AWSRequest(message["method"], ENDPOINT + target, headers, body)
        service = self.model.signing_name
        express = operation == "ListDirectoryBuckets" or "--x-s3" in message["url_path"]
        signer = S3SigV4Auth if service == "s3" else SigV4Auth
        signer(caller, "s3express" if express else service, REGION).add_auth(request)
        return exchange(request.method, target, body, dict(request.headers))


def exchange(method, target, body, headers):
    """The response as botocore's parsers take it. Of an endless one only the head."""
    CONNECTION.request(method, target, body, headers)
    response = CONNECTION.getresponse()
    if response.getheader("Content-Type") == "text/event-stream":
        CONNECTION.close()
    return {"status_code": response.status, "headers": HeadersDict(response.getheaders()), "body": response.read()}


s3, s3control, kms, iam, sts = map(Api, ("s3", "s3control", "kms", "iam", "sts"))


def add_site(name, endpoint):
    """Defines a site for replication, by Coffer's extension of the IAM API."""
    message = iam.serialize("GetUser", {})
    message["body"].update(Action="CreateTarget", Kind="site", Name=name, Endpoint=endpoint, AccessKeyId="AKIDSITE", Secret="unused-secret")
    answer = iam.send("DeleteUser", message)
    assert answer.code is None, answer
