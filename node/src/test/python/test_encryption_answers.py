"""Server-side encryption answers as AWS has recorded in aws/aws-emulator-evaluation-suite."""

import base64
import hashlib
import json
import unittest

import boto3
from answers import (
    KMS,
    NO_SUCH_KEY,
    PART,
    S3,
    Answers,
    begun,
    completed,
    content,
    fetch,
    general,
    keys,
    new_key,
    policy,
    set_encryption,
    stored,
)
from botocore.config import Config

CALLER = boto3.client("sts").get_caller_identity()
REGION = S3.meta.region_name
CONTEXT = "x-amz-server-side-encryption-context"
OWNER = {"Effect": "Allow", "Principal": {"AWS": f"arn:aws:iam::{CALLER['Account']}:root"}, "Action": "kms:*", "Resource": "*"}
NEEDS_KEY = "The object was stored using a form of Server Side Encryption. The correct parameters must be provided to retrieve the object."
OTHER_KEY = (400, "InvalidRequest", "The provided encryption parameters did not match the ones used originally.")
PART_NEEDS_KEY = (
    400,
    "InvalidRequest",
    "The multipart upload initiate requested encryption. Subsequent part requests must include the appropriate encryption parameters.",
)
WRONG_KEY = (
    403,
    "AccessDenied",
    "Requests specifying Server Side Encryption with Customer provided keys must provide the correct secret key.",
)


def under(key, **named):
    return {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": key, **named}


def customer(number, prefix=""):
    return {prefix + "SSECustomerAlgorithm": "AES256", prefix + "SSECustomerKey": bytes([number] * 32)}


def encryption(answer):
    return answer.get("ServerSideEncryption"), answer.get("SSEKMSKeyId")


def rule(bucket):
    (only,) = S3.get_bucket_encryption(Bucket=bucket)["ServerSideEncryptionConfiguration"]["Rules"]
    return only


def deny(key, *actions, **more):
    """Lets the key's account do everything but the actions."""
    denial = {"Effect": "Deny", "Principal": {"AWS": "*"}, "Action": actions, "Resource": "*", **more}
    KMS.put_key_policy(KeyId=key, Policy=policy(OWNER, denial) if actions else policy(OWNER))


def denied(action, key):
    return (
        403,
        "AccessDenied",
        (
            f"User: {CALLER['Arn']} is not authorized to perform: {action} on resource: {key} "
            "with an explicit deny in a resource-based policy"
        ),
    )


class Defaults(Answers):
    def test_a_bucket_returns_to_sse_s3(self):
        bucket = general()
        for _ in range(2):
            self.assertEqual({"SSEAlgorithm": "AES256"}, rule(bucket)["ApplyServerSideEncryptionByDefault"])
            self.assertEqual(("AES256", None), encryption(S3.head_object(**stored(bucket))))
            set_encryption(bucket, {"SSEAlgorithm": "aws:kms"}, BucketKeyEnabled=True)
            self.assertEqual(
                ("aws:kms", True), (rule(bucket)["ApplyServerSideEncryptionByDefault"]["SSEAlgorithm"], rule(bucket)["BucketKeyEnabled"])
            )
            self.assertEqual("aws:kms", S3.head_object(**stored(bucket))["ServerSideEncryption"])
            self.assertEqual(("AES256", None), encryption(S3.head_object(**stored(bucket, ServerSideEncryption="AES256"))))
            S3.delete_bucket_encryption(Bucket=bucket)

    def test_a_default_does_not_satisfy_a_policy_on_the_header(self):
        bucket = general()
        set_encryption(bucket, {"SSEAlgorithm": "aws:kms"}, BucketKeyEnabled=True)
        S3.put_bucket_policy(
            Bucket=bucket,
            Policy=policy(
                {
                    "Effect": "Deny",
                    "Principal": "*",
                    "Action": "s3:PutObject",
                    "Resource": f"arn:aws:s3:::{bucket}/*",
                    "Condition": {"StringNotEquals": {"s3:x-amz-server-side-encryption": "aws:kms"}},
                }
            ),
        )
        message = (
            f'User: {CALLER["Arn"]} is not authorized to perform: s3:PutObject on resource: "arn:aws:s3:::{bucket}/k" '
            "with an explicit deny in a resource-based policy"
        )
        self.refused((403, "AccessDenied", message), stored, bucket)
        self.assertEqual(b"data", content(stored(bucket, ServerSideEncryption="aws:kms")))


class Multipart(Answers):
    def test_the_etag_counts_the_listed_parts(self):
        place = {"Bucket": general(), "Key": "k"}
        for at_start, with_parts in (
            ({"ServerSideEncryption": "aws:kms"}, {}),
            ({"ServerSideEncryption": "aws:kms:dsse"}, {}),
            (customer(1), customer(1)),
        ):
            upload = begun(place, **at_start)
            S3.upload_part(**upload, PartNumber=9, Body=b"not listed", **with_parts)
            etag = completed(upload, [PART, b"end"], **with_parts)["ETag"]
            self.assertRegex(etag, '^"[0-9a-f]{32}-2"$')
            self.assertEqual(etag, S3.head_object(**place, **with_parts)["ETag"])
            self.assertEqual(b"end", content(place, PartNumber=2, **with_parts))

    def test_an_abort_after_the_completion_does_nothing(self):
        place = {"Bucket": general(), "Key": "k"}
        upload = begun(place)
        completed(upload, [b"whole"])
        S3.abort_multipart_upload(**upload)
        self.assertEqual(b"whole", content(place))
        self.refused((404, "NoSuchUpload"), S3.abort_multipart_upload, **{**upload, "Key": "other"})


class Context(Answers):
    SENT = base64.b64encode(b'{"team": "red"}').decode()

    def context(self, answer):
        header = answer["ResponseMetadata"]["HTTPHeaders"].get(CONTEXT)
        return header and json.loads(base64.b64decode(header))

    def test_writes_and_head_object_add_the_pair_of_s3(self):
        place, key = {"Bucket": general(), "Key": "k"}, new_key()
        source = stored(place["Bucket"], "source")
        for bucket_key, path in ((False, "/k"), (True, "")):
            how = under(key, SSEKMSEncryptionContext=self.SENT, BucketKeyEnabled=bucket_key)
            answers = [
                S3.put_object(**place, **how),
                S3.head_object(**place),
                S3.copy_object(**place, CopySource=source, **how),
                S3.create_multipart_upload(**place, **how),
            ]
            expected = {"team": "red", "aws:s3:arn": f"arn:aws:s3:::{place['Bucket']}{path}"}
            self.assertEqual([expected] * 4, [self.context(answer) for answer in answers])

    def test_there_is_no_header_without_a_context_of_the_client(self):
        place = {"Bucket": general(), "Key": "k"}
        self.assertIsNone(self.context(S3.put_object(**place, **under(new_key()))))
        self.assertIsNone(self.context(S3.head_object(**place)))

    def test_a_malformed_one_is_named(self):
        bucket = general()
        message = f"The header '{CONTEXT}' shall be Base64-encoded UTF-8 string holding JSON which represents a string-string map"
        error = self.refused((400, "InvalidArgument", message), stored, bucket, **under(new_key(), SSEKMSEncryptionContext="<no base64>"))
        self.assertEqual((CONTEXT, "<no base64>", []), (error["ArgumentName"], error["ArgumentValue"], keys(bucket)))

    def test_a_data_key_of_the_client_needs_its_context(self):
        made = KMS.generate_data_key(KeyId=new_key(), KeySpec="AES_256", EncryptionContext={"object": "k"})
        place = stored(general(), Metadata={"key": base64.b64encode(made["CiphertextBlob"]).decode()})
        wrapped = {"CiphertextBlob": base64.b64decode(S3.get_object(**place)["Metadata"]["key"]), "KeyId": made["KeyId"]}
        self.refused((400, "InvalidCiphertextException", ""), KMS.decrypt, **wrapped, EncryptionContext={"object": "other"})
        opened = KMS.decrypt(**wrapped, EncryptionContext={"object": "k"})
        self.assertEqual((made["Plaintext"], made["KeyId"]), (opened["Plaintext"], opened["KeyId"]))


class KmsChecksums(Answers):
    def setUp(self):
        self.key = new_key()
        self.place = {"Bucket": general(), "Key": "k"}

    def uploaded(self, **checksum):
        upload = begun(self.place, **under(self.key), **checksum)
        sent = S3.upload_part(**upload, PartNumber=1, Body=b"4711", **checksum)
        return sent, lambda **more: S3.complete_multipart_upload(
            **upload, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": sent["ETag"], **more}]}
        )

    def test_a_completion_shows_its_checksum_only_to_those_who_may_decrypt(self):
        _, complete = self.uploaded()
        deny(self.key, "kms:Decrypt")
        for _ in range(2):
            self.assertNotIn("ChecksumCRC64NVME", complete())
        deny(self.key)
        self.assertIn("ChecksumCRC64NVME", complete())

    def test_a_repeated_completion_confirms_no_guess(self):
        sent, complete = self.uploaded(ChecksumAlgorithm="SHA256")
        for _ in range(2):
            self.assertIn("ChecksumSHA256", complete(ChecksumSHA256=sent["ChecksumSHA256"]))
        deny(self.key, "kms:Decrypt")
        self.assertNotIn("ChecksumSHA256", complete())
        errors = []
        for guess in sent["ChecksumSHA256"], "A" * 43 + "=":
            with self.assertRaises(S3.exceptions.NoSuchUpload) as refusal:
                complete(ChecksumSHA256=guess)
            errors.append(refusal.exception.response["Error"])
        self.assertEqual(errors[0], errors[1])


class KmsKeys(Answers):
    def test_ids_and_aliases_are_reported_as_arns(self):
        place, key = {"Bucket": general(), "Key": "k"}, new_key()
        alias = "alias/" + place["Bucket"]
        KMS.create_alias(AliasName=alias, TargetKeyId=key)
        set_encryption(place["Bucket"], {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": alias})
        for how in (under(key), under(key.split("/")[1]), under(alias), {}):
            answers = (S3.put_object(**place, **how), S3.head_object(**place), S3.get_object(**place))
            self.assertEqual({("aws:kms", key)}, {encryption(answer) for answer in answers})

    def test_a_key_that_is_not_found(self):
        bucket = general()
        message = f"Alias arn:aws:kms:{REGION}:{CALLER['Account']}:alias/none is not found."
        self.refused((400, "KMS.NotFoundException", message), stored, bucket, **under("alias/none"))
        self.refused(
            (400, "KMS.NotFoundException", "Invalid arn af-south-1"), stored, bucket, **under(new_key().replace(REGION, "af-south-1"))
        )
        self.assertEqual([], keys(bucket))

    def test_a_disabled_key_stops_its_own_contents_only(self):
        bucket, key = general(), new_key()
        place, other = stored(bucket, **under(key)), stored(bucket, "other", **under(new_key()))
        self.assertEqual(b"data", content(place))
        KMS.disable_key(KeyId=key)
        disabled = (400, "KMS.DisabledException", f"{key} is disabled.")
        self.refused(disabled, content, place)
        self.refused(disabled, stored, bucket, "new", **under(key))
        self.refused(disabled, S3.copy_object, Bucket=bucket, Key="new", CopySource=other, **under(key))
        self.assertEqual((key, b"data", ["k", "other"]), (S3.head_object(**place)["SSEKMSKeyId"], content(other), keys(bucket)))
        KMS.enable_key(KeyId=key)
        self.assertEqual(b"data", content(place))

    def test_reads_and_writes_are_denied_separately(self):
        bucket, key = general(), new_key()
        set_encryption(bucket, {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key}, BucketKeyEnabled=False)
        place = stored(bucket)
        deny(key, "kms:GenerateDataKey")
        self.refused(denied("kms:GenerateDataKey", key), stored, bucket, "new")
        self.assertEqual(b"data", content(place))
        deny(key, "kms:Decrypt")
        self.refused(denied("kms:Decrypt", key), content, place)
        self.assertEqual((key, ["k"]), (S3.head_object(**place)["SSEKMSKeyId"], keys(bucket)))
        deny(key)
        self.assertEqual((b"data", b"data"), (content(place), content(stored(bucket, "new"))))

    def test_policies_see_the_arn_of_the_bucket_with_a_bucket_key(self):
        bucket, key = general(), new_key()
        default = {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key}
        deny(
            key,
            "kms:Decrypt",
            "kms:GenerateDataKey*",
            Condition={"StringNotEquals": {"kms:EncryptionContext:aws:s3:arn": f"arn:aws:s3:::{bucket}"}},
        )
        set_encryption(bucket, default, BucketKeyEnabled=True)
        place = stored(bucket)
        self.assertIs(True, S3.head_object(**place)["BucketKeyEnabled"])
        set_encryption(bucket, default, BucketKeyEnabled=False)
        self.assertIs(False, rule(bucket)["BucketKeyEnabled"])
        self.refused(denied("kms:GenerateDataKey", key), stored, bucket, "new")
        self.assertEqual(b"data", content(place))

    def test_a_key_can_be_kept_for_s3(self):
        through_s3 = {
            "Action": ["kms:Decrypt", "kms:GenerateDataKey*"],
            "Condition": {"StringEquals": {"kms:ViaService": f"s3.{REGION}.amazonaws.com"}},
        }
        key = KMS.create_key(Policy=policy({**OWNER, "Action": "kms:PutKeyPolicy"}, OWNER | through_s3))["KeyMetadata"]["Arn"]
        self.assertEqual(b"data", content(stored(general(), **under(key))))
        message = (
            f"User: {CALLER['Arn']} is not authorized to perform: kms:GenerateDataKey on resource: {key} "
            "because no resource-based policy allows the kms:GenerateDataKey action"
        )
        self.refused((400, "AccessDeniedException", message), KMS.generate_data_key, KeyId=key, KeySpec="AES_256")


class Update(Answers):
    def update(self, place, key, **named):
        S3.update_object_encryption(**place, ObjectEncryption={"SSEKMS": {"KMSKeyArn": key}}, **named)

    def test_errors_in_their_order(self):
        place, key = stored(general()), new_key()
        before = S3.head_object(**place)
        foreign = f"arn:aws:kms:{REGION}:999999999999:key/any"
        self.refused(NO_SUCH_KEY, self.update, {**place, "Key": "missing"}, foreign)
        self.refused((403, "AccessDenied", "The KMS key must be from the same account as the bucket"), self.update, place, foreign)
        malformed = (
            "Requests modifying object encryption configuration to SSE-KMS require a valid target kms key arn: "
            "Malformed ARN - doesn't start with 'arn:'"
        )
        self.refused((400, "InvalidRequest", malformed), self.update, place, key.split("/")[1])
        self.refused((403, "AccessDenied", "Access Denied"), self.update, place, key, ExpectedBucketOwner="999999999999")
        deny(key, "kms:Encrypt", "kms:GenerateDataKey*")
        self.refused(denied("kms:Encrypt", key), self.update, place, key)
        self.assertEqual(("AES256", None), encryption(S3.head_object(**place)))
        deny(key)
        for each in (key, new_key()):
            self.update(place, each, ExpectedBucketOwner=CALLER["Account"])
            self.assertEqual(("aws:kms", each), encryption(S3.head_object(**place)))
        self.assertEqual(b"data", content(place, IfMatch=before["ETag"]))

    def test_context_of_the_client_stays(self):
        other_team = {"StringNotEquals": {"kms:EncryptionContext:team": "red"}}
        only_red = {**OWNER, "Effect": "Deny", "Action": ["kms:Decrypt", "kms:GenerateDataKey"], "Condition": other_team}
        key = KMS.create_key(Policy=policy(OWNER, only_red))["KeyMetadata"]["Arn"]
        red = base64.b64encode(b'{"team":"red"}').decode()
        for mode in ("aws:kms", "aws:kms:dsse"):
            place = stored(general(), ServerSideEncryption=mode, SSEKMSKeyId=new_key(), SSEKMSEncryptionContext=red)
            self.update(place, key)
            self.assertEqual((mode, key), encryption(S3.head_object(**place)))
            self.assertEqual(b"data", content(place))


class CustomerKeys(Answers):
    def setUp(self):
        self.bucket = general()
        self.block("NONE")
        self.secret = stored(self.bucket, **customer(1))
        self.copy = {"Bucket": self.bucket, "Key": "copy"}

    def block(self, kind):
        set_encryption(self.bucket, {"SSEAlgorithm": "AES256"}, BlockedEncryptionTypes={"EncryptionType": [kind]})
        self.assertEqual([kind], rule(self.bucket)["BlockedEncryptionTypes"]["EncryptionType"])

    def test_reads_need_the_key(self):
        self.refused((400, "InvalidRequest", NEEDS_KEY), content, self.secret)
        self.refused(WRONG_KEY, content, self.secret, **customer(2))
        self.refused((400, "400", "Bad Request"), S3.head_object, **self.secret)
        self.refused((403, "403", "Forbidden"), S3.head_object, **self.secret, **customer(2))
        head = S3.head_object(**self.secret, **customer(1))
        digest = base64.b64encode(hashlib.md5(customer(1)["SSECustomerKey"]).digest()).decode()
        self.assertEqual(("AES256", digest), (head["SSECustomerAlgorithm"], head["SSECustomerKeyMD5"]))
        signer = boto3.client("s3", config=Config(signature_version="s3v4"))
        url = signer.generate_presigned_url("get_object", {**self.secret, **customer(1)})
        sent = {"algorithm": "AES256", "key": base64.b64encode(customer(1)["SSECustomerKey"]).decode(), "key-md5": digest}
        self.assertEqual(
            b"data", fetch(url, headers={"x-amz-server-side-encryption-customer-" + name: value for name, value in sent.items()})[2]
        )
        self.assertIn(NEEDS_KEY.encode(), fetch(signer.generate_presigned_url("get_object", self.secret))[2])

    def test_a_copy_needs_the_key_of_its_source(self):
        copying = {**self.copy, "CopySource": self.secret, "ServerSideEncryption": "AES256"}
        self.refused((400, "InvalidRequest", NEEDS_KEY), S3.copy_object, **copying)
        self.refused(OTHER_KEY, S3.copy_object, **copying, **customer(2, "CopySource"))
        self.refused(NO_SUCH_KEY, content, self.copy)
        self.assertNotIn("SSECustomerAlgorithm", S3.copy_object(**copying, **customer(1, "CopySource")))
        self.assertEqual(b"data", content(self.copy))
        self.refused(
            (400, "InvalidRequest", "The encryption parameters are not applicable to this object."), content, self.copy, **customer(1)
        )

    def test_parts_need_the_key_of_their_upload(self):
        upload = begun(self.copy, **customer(2))
        part = {**upload, "PartNumber": 1}
        self.refused(PART_NEEDS_KEY, S3.upload_part, **part)
        self.refused(OTHER_KEY, S3.upload_part, **part, **customer(1))
        copying = {**part, "CopySource": self.secret}
        self.refused((400, "InvalidRequest", NEEDS_KEY), S3.upload_part_copy, **copying, **customer(2))
        self.refused(PART_NEEDS_KEY, S3.upload_part_copy, **copying, **customer(1, "CopySource"))
        self.assertNotIn("Parts", S3.list_parts(**upload))
        etag = S3.upload_part_copy(**copying, **customer(2), **customer(1, "CopySource"))["CopyPartResult"]["ETag"]
        self.assertEqual([4], [listed["Size"] for listed in S3.list_parts(**upload)["Parts"]])
        S3.complete_multipart_upload(**upload, MultipartUpload={"Parts": [{"PartNumber": 1, "ETag": etag}]}, **customer(2))
        self.assertEqual(b"data", content(self.copy, **customer(2)))
        self.refused(WRONG_KEY, content, self.copy, **customer(1))

    def test_checksums_of_an_upload_need_its_key(self):
        upload = begun(self.copy, ChecksumAlgorithm="SHA256", **customer(2))
        sent = S3.upload_part(**upload, PartNumber=1, Body=b"4711", ChecksumAlgorithm="SHA256", **customer(2))
        part = {"PartNumber": 1, "ETag": sent["ETag"]}
        right, wrong, none = (
            {**upload, "MultipartUpload": {"Parts": [part | more]}}
            for more in ({"ChecksumSHA256": sent["ChecksumSHA256"]}, {"ChecksumSHA256": "A" * 43 + "="}, {})
        )

        def answer(call, request):
            with self.assertRaises(S3.exceptions.ClientError) as refusal:
                call(**request)
            return refusal.exception.response["Error"]

        def listed(number):
            """boto3 does not encode the key for this operation."""
            key = customer(number)["SSECustomerKey"]
            encoded, digest = (base64.b64encode(raw).decode() for raw in (key, hashlib.md5(key).digest()))
            return S3.list_parts(**upload, SSECustomerAlgorithm="AES256", SSECustomerKey=encoded, SSECustomerKeyMD5=digest)

        self.assertEqual("InvalidRequest", answer(S3.list_parts, upload)["Code"])
        self.refused(OTHER_KEY, listed, 1)
        self.assertEqual(sent["ChecksumSHA256"], listed(2)["Parts"][0]["ChecksumSHA256"])
        complete = S3.complete_multipart_upload
        self.assertEqual(answer(complete, wrong), answer(complete, right))
        self.assertIn("ChecksumSHA256", complete(**right, **customer(2)))
        # The repetition of a completion neither shows a checksum nor confirms a guess.
        self.assertIn("ChecksumSHA256", complete(**right, **customer(2)))
        for key in {}, customer(1):
            self.assertEqual(answer(complete, wrong | key), answer(complete, right | key))
            self.assertNotIn("ChecksumSHA256", complete(**none, **key))

    def test_a_block_is_named(self):
        self.block("SSE-C")
        message = (
            f'User: {CALLER["Arn"]} is not authorized to perform: s3:PutObject on resource: "arn:aws:s3:::{self.bucket}/copy" '
            "because this bucket has blocked upload requests that specify Server Side Encryption with Customer provided keys (SSE-C). "
            "Please specify a different server-side encryption type."
        )
        for write in (S3.put_object, S3.create_multipart_upload):
            self.refused((403, "AccessDenied", message), write, **self.copy, **customer(1))
        self.assertNotIn("Uploads", S3.list_multipart_uploads(Bucket=self.bucket))


class Endpoints(Answers):
    def setUp(self):
        self.bucket = general()
        self.host = f"{self.bucket}.s3-website-{REGION}.s3.coffer.test"
        self.everything = [f"arn:aws:s3:::{self.bucket}", f"arn:aws:s3:::{self.bucket}/*"]

    def publish(self, **website):
        S3.delete_public_access_block(Bucket=self.bucket)
        public = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": self.everything[1]}
        S3.put_bucket_policy(Bucket=self.bucket, Policy=policy(public))
        S3.put_bucket_website(Bucket=self.bucket, WebsiteConfiguration={"IndexDocument": {"Suffix": "index.html"}, **website})

    def redirect(self, path, method="GET"):
        status, headers, _ = fetch(path, method, {"Host": self.host})
        return status, headers["Location"]

    def test_a_public_object_still_needs_its_customer_key(self):
        stored(self.bucket, **customer(1))
        self.publish()
        for (status, _, body), form in (
            (fetch(f"/{self.bucket}/k"), "<Code>InvalidRequest</Code><Message>{}</Message>"),
            (fetch("/k", headers={"Host": self.host}), "<li>Message: {}</li>"),
        ):
            self.assertEqual(400, status)
            self.assertIn(form.format(NEEDS_KEY), body.decode())

    def test_only_the_website_follows_the_location_of_an_object(self):
        self.publish()
        message = "The website redirect location must have a prefix of 'http://' or 'https://' or '/'."
        self.refused((400, "InvalidRedirectLocation", message), stored, self.bucket, WebsiteRedirectLocation="relative")
        for location in ("/elsewhere", "https://site.test/page"):
            stored(self.bucket, WebsiteRedirectLocation=location)
            self.assertEqual({(301, location)}, {self.redirect("/k", method) for method in ("GET", "HEAD")})
            status, headers, body = fetch(f"/{self.bucket}/k")
            self.assertEqual(
                (200, None, location, b"data"), (status, headers["Location"], headers["x-amz-website-redirect-location"], body)
            )

    def test_only_the_website_follows_routing_rules(self):
        stored(self.bucket)
        self.publish()
        self.assertEqual((404, None), self.redirect("/missing"))
        self.assertEqual(403, fetch(f"/{self.bucket}/missing")[0])
        rules = [
            {"Condition": {"KeyPrefixEquals": "old/"}, "Redirect": {"ReplaceKeyPrefixWith": "new/"}},
            {"Condition": {"HttpErrorCodeReturnedEquals": "404"}, "Redirect": {"ReplaceKeyWith": "k", "HttpRedirectCode": "302"}},
        ]
        self.publish(RoutingRules=rules)
        self.assertEqual(rules, S3.get_bucket_website(Bucket=self.bucket)["RoutingRules"])
        self.assertEqual((302, f"http://{self.host}/k"), self.redirect("/deep/missing"))
        self.assertEqual((301, f"http://{self.host}/new/page"), self.redirect("/old/page"))
        self.assertEqual((200, None), self.redirect("/k"))
        self.refused(NO_SUCH_KEY, content, {"Bucket": self.bucket, "Key": "missing"})

    def test_a_policy_can_deny_plain_http(self):
        place = stored(self.bucket)
        insecure = {"Bool": {"aws:SecureTransport": "false"}}
        denial = {"Effect": "Deny", "Principal": "*", "Action": "s3:*", "Resource": self.everything, "Condition": insecure}
        S3.put_bucket_policy(Bucket=self.bucket, Policy=policy(denial))
        self.assertIn("explicit deny", self.refused((403, "AccessDenied"), content, place)["Message"])
        self.refused((403, "AccessDenied"), keys, self.bucket)
        self.refused((403, "AccessDenied"), stored, self.bucket, "new")
        S3.delete_bucket_policy(Bucket=self.bucket)
        self.assertEqual(["k"], keys(self.bucket))


if __name__ == "__main__":
    unittest.main()
