"""A session of the AWS Common Runtime's S3 client with a directory bucket, and of boto3 with the other hosts of the lab's proxy."""

import io
import json
import os
from pathlib import Path
from typing import IO

import boto3
from awscrt import auth, http, s3
from samples import PART_BYTES, piped, round_trips
from steps import DOMAIN, PROXIED, SCHEME, ZONAL_HOST, refused, step

BUCKET = "awscrt--zone1-az1--x-s3"
HOST = ZONAL_HOST if PROXIED else f"{BUCKET}.{DOMAIN}:9000"
LARGE = os.urandom(9_000_000)
signing = s3.create_default_s3_signing_config(region="us-east-1", credential_provider=auth.AwsCredentialsProvider.new_environment())
client = s3.S3Client(
    region="us-east-1",
    part_size=PART_BYTES,
    enable_s3express=True,
    signing_config=signing.replace(algorithm=auth.AwsSigningAlgorithm.V4_S3EXPRESS, service="s3express"),
    tls_mode=s3.S3RequestTlsMode.ENABLED if SCHEME == "https" else s3.S3RequestTlsMode.DISABLED,
)


def upload(path: str, body: IO[bytes], length: int | None, host: str = HOST) -> None:
    put = http.HttpRequest("PUT", path, http.HttpHeaders([("Host", host)]), body)
    if length is not None:
        put.headers.add("Content-Length", str(length))
    checksum = s3.S3ChecksumConfig(algorithm=s3.S3ChecksumAlgorithm.CRC32C, location=s3.S3ChecksumLocation.TRAILER)
    client.make_request(type=s3.S3RequestType.PUT_OBJECT, request=put, checksum_config=checksum).finished_future.result()


def download(path: str, host: str = HOST) -> list[bytes]:
    chunks: list[bytes] = []
    get = http.HttpRequest("GET", path, http.HttpHeaders([("Host", host)]))
    reading = client.make_request(type=s3.S3RequestType.GET_OBJECT, request=get, on_body=lambda chunk, **_: chunks.append(chunk))
    reading.finished_future.result()
    return chunks


def written(path: str, content: bytes, host: str = HOST) -> bool:
    upload(path, io.BytesIO(content), len(content), host)
    return b"".join(download(path, host)) == content


def put_file(key: str, file: Path) -> None:
    with file.open("rb") as body:
        upload(f"/{key}", body, file.stat().st_size)


def put_stream(key: str, file: Path) -> None:
    with piped(file) as body:
        upload(f"/{key}", body, None)


def tls_only() -> bytes:
    """Uses a bucket whose policy denies plain HTTP, and so shows that the nodes learn of the proxy's TLS."""
    regional = boto3.client("s3")
    regional.create_bucket(Bucket="tls-only")
    denial = {"Effect": "Deny", "Principal": "*", "Action": "s3:*", "Resource": "arn:aws:s3:::tls-only/*"}
    policy = {"Statement": [{**denial, "Condition": {"Bool": {"aws:SecureTransport": "false"}}}]}
    regional.put_bucket_policy(Bucket="tls-only", Policy=json.dumps(policy))
    key = boto3.client("kms").create_key()["KeyMetadata"]["Arn"]
    regional.put_object(Bucket="tls-only", Key="k", Body=b"secret", ServerSideEncryption="aws:kms", SSEKMSKeyId=key)
    return bytes(regional.get_object(Bucket="tls-only", Key="k")["Body"].read())


step("write and read", lambda: written("/crt/small", b"small"))
step("write and read in parts", lambda: written("/crt/large", LARGE))
if PROXIED:
    plain = boto3.client("s3", endpoint_url=os.environ["COFFER_LAB_URL"].removesuffix("/-/lab/"))
    step("regional S3 and KMS, with a policy that needs TLS", tls_only, b"secret")
    refused("that policy denies plain HTTP", lambda: plain.put_object(Bucket="tls-only", Key="plain"), "AccessDenied")
    step("control of directory buckets", lambda: len(boto3.client("s3").list_directory_buckets()["Buckets"]), 1)
    step("STS", lambda: boto3.client("sts").get_caller_identity()["Account"], "000000000000")
    step("S3 Control", lambda: boto3.client("s3control").list_access_points(AccountId="000000000000")["AccessPointList"], [])
else:
    refused("an IP address is refused", lambda: written(f"/{BUCKET}/k", b"k", "127.0.0.1:9000"), "CREATE_SESSION_FAILED")
    round_trips({"put of a file": put_file, "put of a stream": put_stream}, lambda key: download(f"/{key}"))
