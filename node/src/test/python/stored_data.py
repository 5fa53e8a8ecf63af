"""What a data folder holds, as clients see it.

    stored_data.py fill           puts one of each kind of thing into the store at AWS_ENDPOINT_URL
    stored_data.py fill-more      adds what release 0.3.0 brought: objects to be coded, a queue with messages, a quota
    stored_data.py describe       prints all that it holds as JSON
    stored_data.py compare FILE   fails unless the store still holds what such a description says
    stored_data.py compare-rotated FILE   the same after a rotation of the root key

Credentials and region come from the environment.

src/test/resources/data-7904da4.tar.gz is the data folder of a node of commit 7904da4 after `fill`, and
data-7904da4.json its description. That node was built with RunId.TABLE_BYTES_MIN of 128 KiB and journal files of
200 KiB, so that a few small objects bring about every kind of file. One answer of that commit was wrong and is
corrected in the description: the account that began an upload has its canonical ID there, not an ARN.

data-3bcc319.tar.gz and data-3bcc319.json are the same of an unchanged build of commit 3bcc319, whose new buckets did not
block public access.

data-d4fd2f4.tar.gz and data-d4fd2f4.json are from an unchanged build of commit d4fd2f4, after `fill` and `fill-more`. That
node had `new-buckets-unblocked = true` and six drives: the folders data and drive1 to drive5.

Those three gave a key's ID in its rotation status. The descriptions have its ARN, which AWS returns.

data-0.4.0.tar.gz and data-0.4.0.json were made like those of d4fd2f4, with the archive of release 0.4.0. There the object
"table" has packed shards. Jobs and ended sessions are left out, because a node deletes them after some time.

From 0.5.0 on, SavedRelease.java makes the folders and their descriptions.
"""

import base64
import datetime
import hashlib
import json
import os
import sys
import urllib.request
from xml.etree import ElementTree

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.exceptions import ClientError

CUSTOMER_KEY = hashlib.sha256(b"a customer's key").digest()
ZONE = "zone1-az1"
DIRECTORY_BUCKET = f"express--{ZONE}--x-s3"
PASSING = {"ResponseMetadata", "ContentLength", "AcceptRanges", "Body", "RequestCharged"}


def client(service):
    return boto3.client(service, config=Config(s3={"addressing_style": "path"}, retries={"total_max_attempts": 1}))


def body(name, length):
    """Bytes that nothing compresses, the same for the same name."""
    return hashlib.shake_128(name.encode()).digest(length)


def fill(s3, kms):
    arn = kms.create_key(Description="of buckets", Tags=[{"TagKey": "team", "TagValue": "blue"}])["KeyMetadata"]["Arn"]
    kms.create_alias(AliasName="alias/buckets", TargetKeyId=arn)
    kms.enable_key_rotation(KeyId=arn, RotationPeriodInDays=200)
    kms.rotate_key_on_demand(KeyId=arn)
    disabled = kms.create_key(Description="disabled")["KeyMetadata"]["KeyId"]
    kms.disable_key(KeyId=disabled)
    leaving = kms.create_key(Description="pending deletion")["KeyMetadata"]["KeyId"]
    kms.schedule_key_deletion(KeyId=leaving, PendingWindowInDays=30)
    policy = json.loads(kms.get_key_policy(KeyId=arn)["Policy"])
    policy["Statement"].append(
        {"Sid": "Alice", "Effect": "Allow", "Principal": {"AWS": "*"}, "Action": "kms:DescribeKey", "Resource": "*"}
    )
    kms.put_key_policy(KeyId=arn, PolicyName="default", Policy=json.dumps(policy))
    fill_general_purpose(s3, kms, arn)
    fill_versions(s3)
    fill_directory(s3, arn)


def fill_general_purpose(s3, kms, arn):
    s3.create_bucket(Bucket="plain")
    s3.put_object(
        Bucket="plain",
        Key="small ü/ +%",
        Body=body("small", 900),
        ContentType="text/plain; charset=utf-8",
        CacheControl="no-cache",
        ContentDisposition='attachment; filename="x"',
        Metadata={"who": "somebody"},
        Tagging="a=1&b=two",
        ChecksumAlgorithm="SHA256",
    )
    for i in range(6):
        s3.put_object(Bucket="plain", Key=f"journal/{i}", Body=body(f"journal {i}", 40_000))
    s3.put_object(Bucket="plain", Key="table", Body=body("table", 1_100_000), ChecksumAlgorithm="SHA1")
    s3.put_object(Bucket="plain", Key="kms", Body=body("kms", 70_000), ServerSideEncryption="aws:kms", SSEKMSKeyId=arn)
    s3.put_object(
        Bucket="plain",
        Key="kms with a context",
        Body=body("context", 100),
        ServerSideEncryption="aws:kms",
        SSEKMSKeyId=arn,
        SSEKMSEncryptionContext=base64.b64encode(b'{"department":"10"}').decode(),
    )
    s3.put_object(Bucket="plain", Key="dsse", Body=body("dsse", 20_000), ServerSideEncryption="aws:kms:dsse")
    s3.put_object(
        Bucket="plain", Key="customer", Body=body("customer", 20_000), SSECustomerAlgorithm="AES256", SSECustomerKey=CUSTOMER_KEY
    )
    sealed = kms.encrypt(KeyId=arn, Plaintext=b"a secret", EncryptionContext={"a": "b"})["CiphertextBlob"]
    s3.put_object(Bucket="plain", Key="ciphertext", Body=sealed)
    s3.put_object(Bucket="plain", Key="empty", Body=b"")
    s3.copy_object(Bucket="plain", Key="copy", CopySource="plain/journal/1")

    s3.create_bucket(Bucket="configured")
    s3.put_bucket_encryption(
        Bucket="configured",
        ServerSideEncryptionConfiguration={
            "Rules": [
                {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": arn}, "BucketKeyEnabled": True}
            ]
        },
    )
    s3.put_bucket_tagging(Bucket="configured", Tagging={"TagSet": [{"Key": "team", "Value": "blue"}]})
    s3.put_bucket_cors(
        Bucket="configured",
        CORSConfiguration={"CORSRules": [{"AllowedOrigins": ["https://example.com"], "AllowedMethods": ["GET"], "MaxAgeSeconds": 60}]},
    )
    s3.put_bucket_lifecycle_configuration(
        Bucket="configured",
        LifecycleConfiguration={
            "Rules": [
                {"ID": "old", "Status": "Enabled", "Filter": {"Prefix": "tmp/"}, "Expiration": {"Days": 3650}},
                {"ID": "parts", "Status": "Enabled", "Filter": {}, "AbortIncompleteMultipartUpload": {"DaysAfterInitiation": 3650}},
            ]
        },
    )
    s3.put_bucket_policy(
        Bucket="configured",
        Policy=json.dumps(
            {
                "Version": "2012-10-17",
                "Statement": [
                    {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::configured/public/*"}
                ],
            }
        ),
    )
    s3.put_object(Bucket="configured", Key="public/a", Body=body("public", 300))
    s3.create_bucket(Bucket="blocked")
    s3.put_public_access_block(
        Bucket="blocked",
        PublicAccessBlockConfiguration={
            "BlockPublicAcls": True,
            "IgnorePublicAcls": True,
            "BlockPublicPolicy": True,
            "RestrictPublicBuckets": False,
        },
    )
    for key, size in (("done", 5 << 10), ("open", 5 << 10)):
        upload = s3.create_multipart_upload(Bucket="blocked", Key=key, ChecksumAlgorithm="CRC32", Metadata={"kind": key})["UploadId"]
        part = s3.upload_part(Bucket="blocked", Key=key, UploadId=upload, PartNumber=7, Body=body(key, size), ChecksumAlgorithm="CRC32")
        if key == "done":
            s3.complete_multipart_upload(
                Bucket="blocked",
                Key=key,
                UploadId=upload,
                MultipartUpload={"Parts": [{"PartNumber": 7, "ETag": part["ETag"], "ChecksumCRC32": part["ChecksumCRC32"]}]},
            )


def fill_versions(s3):
    s3.create_bucket(Bucket="versions")
    s3.put_object(Bucket="versions", Key="before", Body=body("before", 100))
    s3.put_bucket_versioning(Bucket="versions", VersioningConfiguration={"Status": "Enabled"})
    for i in range(3):
        s3.put_object(Bucket="versions", Key="a", Body=body(f"version {i}", 100 + 20_000 * i))
    s3.put_object(Bucket="versions", Key="before", Body=body("after", 100))
    s3.put_object(Bucket="versions", Key="deleted", Body=body("deleted", 100))
    s3.delete_object(Bucket="versions", Key="deleted")
    s3.put_bucket_versioning(Bucket="versions", VersioningConfiguration={"Status": "Suspended"})
    s3.put_object(Bucket="versions", Key="a", Body=body("suspended", 100))


def fill_directory(s3, arn):
    s3.create_bucket(
        Bucket=DIRECTORY_BUCKET,
        CreateBucketConfiguration={
            "Location": {"Type": "AvailabilityZone", "Name": ZONE},
            "Bucket": {"DataRedundancy": "SingleAvailabilityZone", "Type": "Directory"},
        },
    )
    s3.put_bucket_encryption(
        Bucket=DIRECTORY_BUCKET,
        ServerSideEncryptionConfiguration={
            "Rules": [
                {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": arn}, "BucketKeyEnabled": True}
            ]
        },
    )
    s3.put_object(Bucket=DIRECTORY_BUCKET, Key="dir/one", Body=body("one", 30_000))
    s3.put_object(Bucket=DIRECTORY_BUCKET, Key="dir/grown", Body=body("grown", 100))
    s3.put_object(Bucket=DIRECTORY_BUCKET, Key="dir/grown", Body=body("more", 50), WriteOffsetBytes=100)
    s3.rename_object(Bucket=DIRECTORY_BUCKET, Key="dir/two", RenameSource="dir/one")
    s3.create_multipart_upload(Bucket=DIRECTORY_BUCKET, Key="dir/open")


def fill_more(s3, sqs):
    s3.create_bucket(Bucket="coded")
    # Any other queue would drop its messages within 14 days.
    url = sqs.create_queue(QueueName="events", Attributes={"CofferWhenFull": "refuse"}, tags={"team": "blue"})["QueueUrl"]
    arn = sqs.get_queue_attributes(QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]
    rules = {"QueueConfigurations": [{"QueueArn": arn, "Events": ["s3:ObjectCreated:*"]}]}
    s3.put_bucket_notification_configuration(Bucket="coded", NotificationConfiguration=rules)
    # The code 4+2 begins at 2 MiB.
    s3.put_object(Bucket="coded", Key="whole", Body=body("whole", 2_100_001))
    which = {"Bucket": "coded", "Key": "in parts"}
    which["UploadId"] = s3.create_multipart_upload(**which, ServerSideEncryption="aws:kms")["UploadId"]
    part = s3.upload_part(**which, PartNumber=1, Body=body("in parts", 2_100_002))
    s3.complete_multipart_upload(**which, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": part["ETag"]}]})

    s3.create_bucket(Bucket="limited")
    quota("PUT", b"<QuotaConfiguration><Bytes>1000</Bytes><Objects>5</Objects></QuotaConfiguration>")
    s3.put_object(Bucket="limited", Key="most", Body=body("most", 900))


def quota(method, document=None):
    url = os.environ["AWS_ENDPOINT_URL"] + "/limited?quota"
    request = AWSRequest(method, url, {"Content-Type": "application/xml"}, document)
    session = boto3.Session()
    S3SigV4Auth(session.get_credentials(), "s3", session.region_name).add_auth(request)
    with urllib.request.urlopen(urllib.request.Request(url, document, dict(request.headers), method=method)) as answer:
        return answer.read()


def facts(answer):
    """An answer without what differs from request to request."""
    return {key: value for key, value in answer.items() if key not in PASSING}


def asked(call, **parameters):
    try:
        return facts(call(**parameters))
    except ClientError as refused:
        return {"refused": refused.response["Error"]["Code"]}


def of_object(s3, bucket, key, version):
    which = {"Bucket": bucket, "Key": key} | ({"VersionId": version} if version else {})
    with_key = which | ({"SSECustomerAlgorithm": "AES256", "SSECustomerKey": CUSTOMER_KEY} if key == "customer" else {})
    answer = s3.get_object(**with_key, ChecksumMode="ENABLED")
    told = facts(answer)
    told["sha256"] = hashlib.sha256(answer["Body"].read()).hexdigest()
    told["head"] = asked(s3.head_object, **with_key)
    if bucket != DIRECTORY_BUCKET:
        told["tags"] = asked(s3.get_object_tagging, **which)
    return told


def of_bucket(s3, bucket):
    told = {
        name: asked(getattr(s3, f"get_{name}"), Bucket=bucket)
        for name in ("bucket_encryption", "bucket_policy", "bucket_lifecycle_configuration")
    }
    if bucket == DIRECTORY_BUCKET:
        objects = [(found["Key"], None) for found in s3.list_objects_v2(Bucket=bucket)["Contents"]]
    else:
        for name in ("bucket_versioning", "bucket_tagging", "bucket_cors", "public_access_block", "bucket_location"):
            told[name] = asked(getattr(s3, f"get_{name}"), Bucket=bucket)
        listed = s3.list_object_versions(Bucket=bucket)
        told["delete markers"] = listed.get("DeleteMarkers", [])
        objects = [(found["Key"], found["VersionId"]) for found in listed.get("Versions", [])]
    told["objects"] = {f"{key} {version}": of_object(s3, bucket, key, version) for key, version in objects}
    uploads = s3.list_multipart_uploads(Bucket=bucket).get("Uploads", [])
    told["uploads"] = [
        upload | {"parts": asked(s3.list_parts, Bucket=bucket, Key=upload["Key"], UploadId=upload["UploadId"]).get("Parts", [])}
        for upload in uploads
    ]
    return told


def of_key(kms, key):
    return {
        "key": kms.describe_key(KeyId=key)["KeyMetadata"],
        "policy": json.loads(kms.get_key_policy(KeyId=key)["Policy"]),
        "tags": asked(kms.list_resource_tags, KeyId=key),
        "rotations": asked(kms.list_key_rotations, KeyId=key),
        "rotation": asked(kms.get_key_rotation_status, KeyId=key),
    }


def describe_more(s3, sqs):
    url = sqs.get_queue_url(QueueName="events")["QueueUrl"]
    messages = sqs.receive_message(QueueUrl=url, MaxNumberOfMessages=10, VisibilityTimeout=0, WaitTimeSeconds=10).get("Messages", [])
    limits = ElementTree.fromstring(quota("GET"))
    return {
        "notifications": asked(s3.get_bucket_notification_configuration, Bucket="coded"),
        "queue": asked(sqs.get_queue_attributes, QueueUrl=url, AttributeNames=["All", "CofferWhenFull"]),
        "queue tags": asked(sqs.list_queue_tags, QueueUrl=url),
        "messages": [{"id": message["MessageId"], "body": json.loads(message["Body"])} for message in messages],
        "quota": {name: [limits.findtext("{*}" + name), limits.findtext("{*}Use/{*}" + name)] for name in ("Bytes", "Objects")},
        "beyond the quota": asked(s3.put_object, Bucket="limited", Key="more", Body=body("more", 101)),
    }


def describe(s3, kms):
    buckets = [found["Name"] for found in s3.list_buckets()["Buckets"]]
    sealed = s3.get_object(Bucket="plain", Key="ciphertext")["Body"].read()
    return {
        "decrypted": kms.decrypt(CiphertextBlob=sealed, EncryptionContext={"a": "b"})["Plaintext"].decode(),
        "buckets": {name: of_bucket(s3, name) for name in [*buckets, DIRECTORY_BUCKET]},
        "keys": {found["KeyId"]: of_key(kms, found["KeyId"]) for found in kms.list_keys()["Keys"]},
        "aliases": kms.list_aliases()["Aliases"],
    } | (describe_more(s3, client("sqs")) if "coded" in buckets else {})


def is_destroyed(told):
    """Whether the day has come that a key was to be deleted on."""
    key = told.get("key") if isinstance(told, dict) else None
    date = key.get("DeletionDate") if isinstance(key, dict) else None
    return date is not None and datetime.datetime.fromisoformat(date) < datetime.datetime.now(datetime.timezone.utc)


def differences(expected, found, where=""):
    """What was said and is not so any more; answers may say more than they did."""
    if isinstance(expected, dict) and isinstance(found, dict):
        for name, value in expected.items():
            if not is_destroyed(value):
                yield from differences(value, found.get(name), f"{where}/{name}")
    elif isinstance(expected, list) and isinstance(found, list) and len(expected) == len(found):
        for i, value in enumerate(expected):
            yield from differences(value, found[i], f"{where}/{i}")
    elif expected != found:
        yield f"{where}: was {expected!r}, is {found!r}"


def require_renewed_default_keys(expected, found):
    """A rotation of the root key gives aws/s3 new material. Checks that, and takes it out of the comparison."""
    for name, key in expected.items():
        if key["key"]["KeyManager"] == "AWS":
            assert key["key"].pop("CurrentKeyMaterialId") != found[name]["key"]["CurrentKeyMaterialId"], name
            del key["rotations"]


def main(command, *files):
    s3, kms = client("s3"), client("kms")
    if command == "fill":
        fill(s3, kms)
        return 0
    if command == "fill-more":
        fill_more(s3, client("sqs"))
        return 0
    told = json.dumps(describe(s3, kms), indent=1, sort_keys=True, default=str)
    if command == "describe":
        print(told)
        return 0
    with open(files[0], encoding="utf-8") as file:
        expected, found = json.load(file), json.loads(told)
    if command == "compare-rotated":
        require_renewed_default_keys(expected["keys"], found["keys"])
    wrong = list(differences(expected, found))
    print(*wrong, f"{len(wrong)} differences", sep="\n")
    return 1 if wrong else 0


if __name__ == "__main__":
    os.environ.setdefault("AWS_EC2_METADATA_DISABLED", "true")
    sys.exit(main(*sys.argv[1:]))
