"""Probes of the limits of buckets, objects and access points."""

import base64
import functools

from effects.requests import ROOT_ARN, allow, deny, document, sqs
from model_walk.api import ACCOUNT, ENDPOINT, GUEST, add_site, s3, s3control
from model_walk.walk import fresh

from .inputs import call, filled, new_account, new_bucket, plain_bucket, policy_of, signed, succeeded, tags, text_of, with_body
from .of_requests import deletion

LIFECYCLE_RULE = ("<Rule><ID>{0}</ID><Status>Enabled</Status><Filter><Prefix>{0}/{1}</Prefix></Filter>"
                  "<Expiration><Days>9</Days></Expiration></Rule>")
REPLICATION_RULE = ("<Rule><Status>Enabled</Status><Priority>{0}</Priority><Filter><Prefix>{0}/{1}</Prefix></Filter>"
                    "<DeleteMarkerReplication><Status>Disabled</Status></DeleteMarkerReplication>"
                    "<Destination><Bucket>arn:aws:s3:::copy{2}</Bucket></Destination></Rule>")
INVENTORY = ("<InventoryConfiguration><Id>{}</Id><IsEnabled>false</IsEnabled><IncludedObjectVersions>All</IncludedObjectVersions>"
             "<Destination><S3BucketDestination><Bucket>arn:aws:s3:::{}</Bucket><Format>CSV</Format></S3BucketDestination></Destination>"
             "<Schedule><Frequency>Daily</Frequency></Schedule>")


def put(**members):
    return call(s3, "PutObject", **{"Bucket": plain_bucket(), "Key": "k", "Body": b"k"} | members)


def configure(operation, **members):
    return call(s3, operation, Bucket=new_bucket(), **members)


def key(size):
    return put(Key="€" * (size // 3) + "k" * (size % 3))


def user_metadata(size):
    return put(Metadata={f"{number:03x}": "v" * ((size + number) // 256 - 3) for number in range(256)})


def system_metadata(size):
    return put(ContentType="a/b", ContentDisposition="d" * (size - len("content-typea/bcontent-disposition")))


def object_tags(count):
    succeeded(put())
    return call(s3, "PutObjectTagging", Bucket=plain_bucket(), Key="k", Tagging={"TagSet": tags(count)})


def bucket_tags(count):
    return configure("PutBucketTagging", Tagging={"TagSet": tags(count)})


def tag_key(size):
    return configure("PutBucketTagging", Tagging={"TagSet": [{"Key": "é" * size, "Value": ""}]})


def tag_value(size):
    return configure("PutBucketTagging", Tagging={"TagSet": [{"Key": "k", "Value": "é" * size}]})


def deleted_keys(count):
    return deletion("".join(f"<Object><Key>{number:x>900}</Key></Object>" for number in range(count)))


def upload():
    return {"Bucket": plain_bucket(), "Key": "k", "UploadId": s3("CreateMultipartUpload", Bucket=plain_bucket(), Key="k")["UploadId"]}


def part_number(number):
    return call(s3, "UploadPart", **upload(), PartNumber=number, Body=b"k")


def completion(size):
    """All parts, with the longest checksum. None of them was uploaded."""
    checksum = f"<ChecksumSHA512>{base64.b64encode(bytes(64)).decode()}</ChecksumSHA512>"
    parts = [f"<PartNumber>{number}</PartNumber><ETag>&quot;{'e' * 32}&quot;</ETag>{checksum}" for number in range(1, 10_001)]
    blanks = size - len("<CompleteMultipartUpload>") * 2 - 1 - sum(len(part) + len("<Part></Part>") for part in parts)
    listed = "".join(f"<Part>{part}{' ' * ((blanks + number) // len(parts))}</Part>" for number, part in enumerate(parts))
    begun = s3("CreateMultipartUpload", Bucket=plain_bucket(), Key="k", ChecksumAlgorithm="SHA512")["UploadId"]
    return signed("POST", f"/{plain_bucket()}/k?uploadId={begun}", f"<CompleteMultipartUpload>{listed}</CompleteMultipartUpload>")


@functools.cache
def queue():
    url = sqs("CreateQueue", QueueName=fresh())["QueueUrl"]
    return sqs("GetQueueAttributes", QueueUrl=url, AttributeNames=["QueueArn"])["Attributes"]["QueueArn"]


def notification_rules(count):
    rules = [{"QueueArn": queue(), "Events": ["s3:ObjectCreated:*", "s3:ObjectRemoved:*"],
              "Filter": {"Key": {"FilterRules": [{"Name": "prefix", "Value": f"{number:p>300}/"}]}}} for number in range(count)]
    return configure("PutBucketNotificationConfiguration", NotificationConfiguration={"QueueConfigurations": rules})


def lifecycle(content):
    return signed("PUT", f"/{new_bucket()}?lifecycle", content)


def lifecycle_rules(count):
    return lifecycle(f"<LifecycleConfiguration>{''.join(LIFECYCLE_RULE.format(at, '') for at in range(count))}</LifecycleConfiguration>")


def lifecycle_bytes(size):
    return lifecycle(filled(size, "<LifecycleConfiguration>", lambda at: LIFECYCLE_RULE.format(at, "p" * 925), "</LifecycleConfiguration>"))


def bucket_with_long_rules():
    """Its object k is longer than the buffers of a socket."""
    bucket = new_bucket()
    s3("PutObject", Bucket=bucket, Key="k", Body=b"k" * (8 << 20))
    rules = "".join(LIFECYCLE_RULE.format(at, bucket.ljust(900, "p")) for at in range(1000))
    succeeded(signed("PUT", f"/{bucket}?lifecycle", f"<LifecycleConfiguration>{rules}</LifecycleConfiguration>"))
    return bucket


@functools.cache
def site():
    """The node itself. Nothing is ever sent, since the buckets stay empty."""
    add_site("itself", ENDPOINT)
    return "<ReplicationConfiguration><Role>arn:coffer:site:::itself</Role>"


def replication(content):
    bucket = new_bucket()
    s3("PutBucketVersioning", Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
    return signed("PUT", f"/{bucket}?replication", content)


def replication_rules(count):
    return replication(site() + "".join(REPLICATION_RULE.format(at, "", at % 28) for at in range(count)) + "</ReplicationConfiguration>")


def replication_destinations(count):
    return replication(site() + "".join(REPLICATION_RULE.format(at, "", at) for at in range(count)) + "</ReplicationConfiguration>")


def replication_bytes(size):
    return replication(filled(size, site(), lambda at: REPLICATION_RULE.format(at, "p" * 820, at % 28), "</ReplicationConfiguration>"))


def cors_rules(count):
    rules = [{"AllowedOrigins": [f"https://*.{number:o>400}"], "AllowedMethods": ["GET"]} for number in range(count)]
    return configure("PutBucketCors", CORSConfiguration={"CORSRules": rules})


def cors_bytes(size):
    rule = "<CORSConfiguration><CORSRule><AllowedMethod>GET</AllowedMethod>"
    origins = filled(size, rule, lambda number: f"<AllowedOrigin>*{number}</AllowedOrigin>", "</CORSRule></CORSConfiguration>")
    return signed("PUT", f"/{new_bucket()}?cors", origins)


def tagging_bytes(size):
    succeeded(put())
    return signed("PUT", f"/{plain_bucket()}/k?tagging", filled(size, "<Tagging>", lambda _: "<!---->", "<TagSet/></Tagging>"))


def routing_rules(count):
    rules = [{"Condition": {"KeyPrefixEquals": f"{at:p>500}"}, "Redirect": {"ReplaceKeyWith": "r" * 500}} for at in range(count)]
    return configure("PutBucketWebsite", WebsiteConfiguration={"IndexDocument": {"Suffix": "index.html"}, "RoutingRules": rules})


def inventory_bytes(size):
    content = filled(size, INVENTORY.format("a", plain_bucket()), lambda _: "<!---->", "</InventoryConfiguration>")
    return signed("PUT", f"/{new_bucket()}?inventory&id=a", content)


def inventories():
    bucket = new_bucket()
    whole = INVENTORY + "</InventoryConfiguration>"
    return lambda number: signed("PUT", f"/{bucket}?inventory&id={number}", whole.format(number, bucket))()


def grants(count):
    bucket = new_bucket(ObjectOwnership="ObjectWriter")
    guest = {"Grantee": {"Type": "CanonicalUser", "ID": text_of("ID", succeeded(call(s3, "ListBuckets", GUEST)))}, "Permission": "READ"}
    acl = {"Owner": s3("GetBucketAcl", Bucket=bucket)["Owner"], "Grants": [guest] * count}
    return call(s3, "PutBucketAcl", Bucket=bucket, AccessControlPolicy=acl)


def retention(**period):
    lock = {"ObjectLockEnabled": "Enabled", "Rule": {"DefaultRetention": {"Mode": "GOVERNANCE", **period}}}
    return call(s3, "PutObjectLockConfiguration", Bucket=new_bucket(ObjectLockEnabledForBucket=True), ObjectLockConfiguration=lock)


def retention_days(count):
    return retention(Days=count)


def retention_years(count):
    return retention(Years=count)


def bucket_policy(size):
    bucket = new_bucket()
    policy = policy_of(size, allow("s3:GetObject", f"arn:aws:s3:::{bucket}/*", Principal={"AWS": ROOT_ARN}))
    return call(s3, "PutBucketPolicy", Bucket=bucket, Policy=policy)


def guarded(condition, headers):
    """A GET that is allowed unless the condition holds."""
    bucket = new_bucket()
    s3("PutObject", Bucket=bucket, Key="k", Body=b"k", Tagging="a=" + "v" * 256)
    objects = {"action": "s3:GetObject", "resource": f"arn:aws:s3:::{bucket}/*", "Principal": {"AWS": ROOT_ARN}}
    s3("PutBucketPolicy", Bucket=bucket, Policy=document(allow(**objects), deny(**objects, Condition=condition)))
    return signed("GET", f"/{bucket}/k", "", headers)


def steps(count):
    """Each place of the header is compared with 1,000 characters of the pattern."""
    return guarded({"StringLike": {"aws:Referer": "*" + "a?" * 500 + "b*"}}, {"Referer": "a" * (1000 + count // 1000)})


def variables(size):
    text = "${s3:ExistingObjectTag/a}" * (size // 256) + "a" * (size % 256)
    return guarded({"StringEquals": {"aws:UserAgent": text}}, {"User-Agent": "u"})


def new_access_point():
    return s3control("CreateAccessPoint", AccountId=ACCOUNT, Name=fresh(), Bucket=plain_bucket())["AccessPointArn"]


def access_point_policy(size):
    arn = new_access_point()
    policy = policy_of(size, allow("s3:GetObject", f"{arn}/object/*", Principal={"AWS": ROOT_ARN}))
    return call(s3control, "PutAccessPointPolicy", AccountId=ACCOUNT, Name=arn.partition("/")[2], Policy=policy)


def control_bytes(size):
    content = filled(size, "<TagResourceRequest>", lambda _: "<!---->", "<Tags><Tag><Key>k</Key><Value/></Tag></Tags></TagResourceRequest>")
    return with_body(s3control, "TagResource", content, AccountId=ACCOUNT, ResourceArn=new_access_point(), Tags=[])


def access_point_name(size):
    return call(s3control, "CreateAccessPoint", AccountId=ACCOUNT, Name=fresh().ljust(size, "n"), Bucket=plain_bucket())


def access_points():
    (account, keys), bucket = new_account(), fresh()
    succeeded(call(s3, "CreateBucket", keys, Bucket=bucket))
    return lambda number: call(s3control, "CreateAccessPoint", keys, AccountId=account, Name=f"point{number}", Bucket=bucket)()


def scope_prefixes(size):
    place = {"Location": {"Type": "AvailabilityZone", "Name": "zone1-az1"},
             "Bucket": {"Type": "Directory", "DataRedundancy": "SingleAvailabilityZone"}}
    bucket, name = fresh() + "--zone1-az1--x-s3", fresh() + "--zone1-az1--xa-s3"
    s3("CreateBucket", Bucket=bucket, CreateBucketConfiguration=place)
    s3control("CreateAccessPoint", AccountId=ACCOUNT, Name=name, Bucket=bucket)
    return call(s3control, "PutAccessPointScope", AccountId=ACCOUNT, Name=name, Scope={"Prefixes": ["a", "p" * (size - 1)]})


def buckets():
    keys = new_account()[1]
    return lambda number: call(s3, "CreateBucket", keys, Bucket=fresh())()
