"""Random changes of a bucket, which follow from a seed."""

import base64
import collections
import contextlib
import datetime

from botocore.exceptions import ClientError

CUSTOMER = {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32}
KEYS = ["plain", "a b+c%20d", "é/雪 \u202f.png", "q?x=1&y#z", "<&>\"'", "tab\tand\nline", "😀", "\uffe0", "$=@,;:~*", "x" * 200 + "/y",
        " edge ", "control\x01", "folder/"]
NESTED = ["nest", "nest/below"]
# MinIO refuses these, or takes them for others.
ONLY_IN_COFFER = ["/plain", "two//slashes", "up/../down", "z" * 300]


def word(text):
    return "=?UTF-8?B?" + base64.b64encode(text.encode()).decode() + "?="


METADATA = [{}, {"a": "b"}, {"price$": "1"}, {"shot": word("9.41.00\u202fAM")}, {"two": "a  b", "x.y_z": "<&>"}, {"snow": word("雪")},
            {"edge": word(" padded ")}, {"long": "v" * 1500}]
HEADERS = [{}, {"ContentEncoding": "gzip"}, {"CacheControl": "max-age=1, public", "ContentLanguage": "de"},
           {"ContentDisposition": 'attachment; filename="9.41\u202fAM.png"'}, {"Expires": datetime.datetime(2040, 1, 1)},
           {"ContentEncoding": "gzip, br", "ContentLanguage": "de, en"},
           {"ContentEncoding": "deflate,gzip", "ContentLanguage": "de,en", "CacheControl": 'no-cache="a, b" ,  no-store,private'},
           {"ContentType": 'video/mp4; codecs="avc1, mp4a"', "ContentDisposition": 'inline; filename="a,  b,c"'}]
TAGS = [{}, {"a": "b"}, {"a b": "c+d/=", "empty": ""}]
SIZES = [0, 1, 4, 4, 4, 1000, 70_000, 600_000]


class History:
    def __init__(self, random, store, bucket, locked, keys, in_coffer):
        self.random, self.store, self.s3, self.bucket = random, store, store.s3, bucket
        self.locked, self.keys, self.in_coffer = locked, keys, in_coffer
        self.ids = collections.defaultdict(list)
        # The kinds of change of each key.
        self.changes = collections.defaultdict(set)

    def run(self, steps):
        kinds = [self.put] * 8 + [self.copy, self.delete, self.delete, self.delete_version, self.tag, self.tag]
        kinds += [self.hold, self.hold, self.retain] if self.locked else [self.switch_versioning]
        for kind in [self.upload, *self.random.choices(kinds, k=steps)]:
            key = self.random.choice(self.keys)
            # A store may refuse: the version is locked, a marker or gone.
            with contextlib.suppress(ClientError):
                made = kind({"Bucket": self.bucket, "Key": key})
                self.changes[key].add(kind.__name__)
                if made:
                    new = made.get("VersionId", "null")
                    self.ids[key] = [old for old in self.ids[key] if old != new] + [new]

    def properties(self):
        pick = self.random.choice
        kms = {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": self.store.kms_key}
        modes = [{}, {"ServerSideEncryption": "AES256"}, kms] * 4 + [CUSTOMER]
        modes += [kms | {"ServerSideEncryption": "aws:kms:dsse"}, kms | {"BucketKeyEnabled": True}] * self.in_coffer
        retained = {"ObjectLockMode": pick(["GOVERNANCE", "COMPLIANCE"]), "ObjectLockRetainUntilDate": self.date()}
        lock = pick([{}, {"ObjectLockLegalHoldStatus": "ON"}, retained]) if self.locked else {}
        checksum = pick([{"ChecksumAlgorithm": name} for name in ("CRC32", "SHA1", "SHA256")] + [{}] * (not lock))
        return {"Metadata": pick(METADATA), "ContentType": pick(["text/plain", "a/b; c=d"]), **pick([{}, {"Tagging": "t=u%20v"}]),
                **pick(HEADERS), **pick(modes), **lock, **checksum}

    def date(self):
        return datetime.datetime(self.random.randrange(2080, 2090), 1, 1, tzinfo=datetime.UTC)

    def version(self, name):
        return name | {"VersionId": self.random.choice(self.ids[name["Key"]] or ["null"])}

    def put(self, name):
        size = 0 if name["Key"].endswith("/") else self.random.choice(SIZES)
        body = self.random.choice([b"same", b"same", b"size"]) if size == 4 else self.random.randbytes(size)
        properties = self.properties()
        # MinIO serves an empty object under SSE-C without its key, so no reader could tell that it is one.
        if "SSECustomerKey" in properties and not body and not self.in_coffer:
            return None
        return self.s3.put_object(**name, Body=body, **properties)

    def upload(self, name):
        if name["Key"].endswith(("/", "\x01")):
            return None
        properties = self.properties()
        key = CUSTOMER if "SSECustomerKey" in properties else {}
        checksum = {field: value for field, value in properties.items() if field == "ChecksumAlgorithm"}
        name |= key | {"UploadId": self.s3.create_multipart_upload(**name, **properties)["UploadId"]}
        parts = []
        for number, size in enumerate(self.random.choice([[7], [5 << 20, 3]]), 1):
            part = self.s3.upload_part(**name, **checksum, PartNumber=number, Body=self.random.randbytes(size))
            parts.append({"PartNumber": number} | {field: part[field] for field in ["ETag", *("Checksum" + a for a in checksum.values())]})
        return self.s3.complete_multipart_upload(**name, MultipartUpload={"Parts": parts})

    def copy(self, name):
        source = {"Bucket": self.bucket, "Key": self.random.choice(self.keys)}
        return None if name["Key"].endswith("/") else self.s3.copy_object(**name, CopySource=source)

    def delete(self, name):
        return self.s3.delete_object(**name)

    def delete_version(self, name):
        self.s3.delete_object(**self.version(name))

    def tag(self, name):
        tags = [{"Key": key, "Value": value} for key, value in self.random.choice(TAGS).items()]
        self.s3.put_object_tagging(**self.version(name), Tagging={"TagSet": tags})

    def hold(self, name):
        self.s3.put_object_legal_hold(**self.version(name), LegalHold={"Status": self.random.choice(["ON", "OFF"])})

    def retain(self, name):
        retention = self.random.choice([{}, {"Mode": "GOVERNANCE", "RetainUntilDate": self.date()}])
        self.s3.put_object_retention(**self.version(name), Retention=retention, BypassGovernanceRetention=True)

    def switch_versioning(self, _):
        self.store.versioning(self.bucket, self.random.choice(["Enabled", "Enabled", "Suspended"]))
