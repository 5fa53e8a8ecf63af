"""Probes of the limits of HTTP, and of documents as such."""

import base64
import itertools
import json
import string

from botocore.auth import S3SigV4PostAuth
from botocore.awsrequest import AWSRequest
from effects.requests import allow, sqs
from model_walk.api import CONNECTION, REGION, ROOT, Api, iam, kms, s3

from .inputs import call, filled, nested, new_bucket, plain_bucket, public_bucket, signed, unsigned, with_body

cloudtrail = Api("cloudtrail")
# What http.client adds to each request.
OWN_HEADERS = {"Host": f"{CONNECTION.host}:{CONNECTION.port}", "Accept-Encoding": "identity"}


def get(query="", headers=None):
    return unsigned("GET", f"/{public_bucket()}/k{query}", None, OWN_HEADERS | (headers or {}))


def target(size):
    return get(filled(size - len(public_bucket()) - 3, "?a=", lambda _: "%C3%A9", "", "a"))


def range_of_blanks(size):
    return get(headers={"Range": "bytes=" + " " * (size - 7) + "x"})


def entity_tags(size):
    return get(headers={"If-None-Match": filled(size, "", lambda _: '"a",', '"a"')})


def header_name(size):
    return get(headers={"h" * size: "v"})


def head(size):
    """The line ends after the last value do not count."""
    left = size + 4 - len(f"GET /{public_bucket()}/k HTTP/1.1\r\n\r\n")
    left -= sum(len(f"{name}: {value}\r\n") for name, value in OWN_HEADERS.items())
    count = left // 15_000 + 1
    return get(headers={f"h{number:03}": "v" * ((left + number) // count - 8) for number in range(count)})


def headers(count):
    return get(headers={f"h{number}": "v" * 40 for number in range(count - len(OWN_HEADERS))})


def query_parameters(count):
    return get("?" + "&".join(f"p{number}=%C3%A9" for number in range(count)))


def form_parameters(count):
    return with_body(iam, "ListUsers", {"Action": "ListUsers", "Version": "2010-05-08"} | {f"p{at}": "é" * 100 for at in range(count - 2)})


def preflight(count):
    """Each header is compared with every allowed one, since only the last permits it."""
    bucket = new_bucket()
    rule = "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod>"
    last = "<AllowedHeader>*</AllowedHeader></CORSRule></CORSConfiguration>"
    rules = filled(64 << 10, rule, lambda _: "<AllowedHeader>h*!</AllowedHeader>", last)
    assert signed("PUT", f"/{bucket}?cors", rules)().status == 200
    asked = {"Origin": "http://localhost", "Access-Control-Request-Method": "GET",
             "Access-Control-Request-Headers": ",".join(f"h{number}" for number in range(count))}
    return unsigned("OPTIONS", f"/{bucket}/k", None, asked)


def context_pairs(count):
    context = base64.b64encode(json.dumps({f"k{number}": "v" for number in range(count)}).encode()).decode()
    return call(s3, "PutObject", Bucket=plain_bucket(), Key="k", Body=b"k", ServerSideEncryption="aws:kms", SSEKMSEncryptionContext=context)


def chunked(body):
    return unsigned("PUT", f"/{public_bucket()}/chunked", body.encode(), {"Transfer-Encoding": "chunked"})


def chunk_extension(size):
    return chunked("1;".ljust(size, "e") + "\r\nk\r\n0\r\n\r\n")


def trailers(size):
    return chunked("1\r\nk\r\n0\r\n" + filled(size, "", lambda _: "t:v\r\n", "t:v\r\n", "t") + "\r\n")


def aws_chunk_line(size):
    body = "1\r\nk\r\n0\r\n" + "x-amz-checksum-crc32:CGJXXQ==".ljust(size) + "\r\n\r\n"
    coding = {"x-amz-content-sha256": "STREAMING-UNSIGNED-PAYLOAD-TRAILER", "x-amz-decoded-content-length": "1",
              "x-amz-trailer": "x-amz-checksum-crc32", "Content-Encoding": "aws-chunked"}
    return unsigned("PUT", f"/{public_bucket()}/chunked", body.encode(), coding)


def upload_form(size, policy):
    request, fields = AWSRequest(), {"key": "form"}
    request.context.update({"s3-presign-post-fields": fields, "s3-presign-post-policy": policy})
    S3SigV4PostAuth(ROOT, "s3", REGION).add_auth(request)

    def field(name, value=""):
        return f'--b\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n'

    before = filled(size, "".join(itertools.starmap(field, fields.items())), lambda number: field(f"x-ignore-{number}"), "", "")
    body = before + field("file", "k") + "--b--\r\n"
    return unsigned("POST", f"/{plain_bucket()}", body, {"Content-Type": "multipart/form-data; boundary=b"})


def form_fields(size):
    return upload_form(size, {"expiration": "2090-01-01T00:00:00Z", "conditions": [{"bucket": plain_bucket()}, {"key": "form"}]})


def form_policy_depth(depth):
    return upload_form(0, {"expiration": "2090-01-01T00:00:00Z", "conditions": []} | json.loads(nested(depth)))


def deletion(content):
    return signed("POST", f"/{plain_bucket()}?delete", f"<Delete>{content}</Delete>")


def escaped_keys(size):
    """The answer is nearly as long, and its one character beyond Latin-1 doubles a Java string."""
    keys = ["&#x20AC;", *(f"{number:03}" + "&quot;" * 1021 for number in range(999))]
    objects = [f"<Object><Key>{key}</Key></Object>" for key in keys]
    blanks = size - len("<Delete></Delete>") - sum(map(len, objects))
    return deletion("".join(one.replace("</Key>", "</Key>" + " " * ((blanks + number) // 1000)) for number, one in enumerate(objects)))


def overlong_keys(size):
    keys = ["€" + '"' * ((size + number) // 50 - 1) for number in range(50)]
    return deletion("".join(f"<Object><Key>{key}</Key></Object>" for key in keys))


def xml_elements(count):
    names = itertools.cycle(map("".join, itertools.product(string.ascii_letters, repeat=3)))
    return deletion("".join(f"<{name}/>" for name in itertools.islice(names, count - 1)))


def xml_depth(depth):
    return deletion("<a>" * (depth - 1) + "</a>" * (depth - 1))


def xml_text(size):
    return deletion("<Object><Key>k</Key></Object>" + " " * size)


def xml_comment(size):
    return deletion("<Object><Key>k</Key></Object><!--€" + "c" * size + "-->")


def iam_body(size):
    return with_body(iam, "ListUsers", filled(size, "Action=ListUsers&Version=2010-05-08&p=", lambda _: "%E2%82%AC" * 100, "", "a"))


def unsigned_sts_body(size):
    form = filled(size, "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&p=", lambda _: "%E2%82%AC", "", "a")
    return unsigned("POST", "/", form.encode(), {"Content-Type": "application/x-www-form-urlencoded"})


def long_members(size):
    return filled(size, "{", lambda number: f'"{number}":"{"v" * 250}",', '"a":0}')


def sqs_body(size):
    return with_body(sqs, "ListQueues", long_members(size))


def cloudtrail_body(size):
    return with_body(cloudtrail, "LookupEvents", long_members(size))


def kms_body(size):
    return with_body(kms, "ListKeys", filled(size, '{"a":[', lambda _: "{},", "{}]}"))


def tokens(count):
    return '{"a":[' + ",".join(["{}"] * ((count - 5) // 2) + ["0"] * ((count - 5) % 2)) + "]}"


def sqs_tokens(count):
    return with_body(sqs, "ListQueues", tokens(count))


def cloudtrail_tokens(count):
    return with_body(cloudtrail, "LookupEvents", tokens(count))


def sqs_depth(depth):
    return with_body(sqs, "ListQueues", nested(depth))


def kms_depth(depth):
    return with_body(kms, "ListKeys", nested(depth))


def policy_depth(depth):
    return signed("PUT", f"/{plain_bucket()}?policy", nested(depth))


def policy_statements(count):
    policy = json.dumps({"Statement": [allow("*")] * count}, separators=(",", ":"))
    return call(iam, "SimulateCustomPolicy", PolicyInputList=[policy], ActionNames=["s3:GetObject"])
