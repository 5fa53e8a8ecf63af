"""What replication refuses, reports and leaves alone: keys, policies, tenants, and the habits of a real MinIO."""

import io
import os
import unittest

from botocore.credentials import Credentials
from differential import stores
from differential.reader import listing
from differential.stores import policy, replicate, rule, settled, status, until
from test_bucket_guards import code
from test_quotas import manage

COFFER = stores.coffer()
S3 = COFFER.s3


def put(bucket, key="k", body=b"data", s3=S3, **more):
    return s3.put_object(Bucket=bucket, Key=key, Body=body, ChecksumAlgorithm="CRC32", **more).get("VersionId")


def state(bucket, key="k"):
    return S3.head_object(Bucket=bucket, Key=key).get("ReplicationStatus")


def deny(bucket, action, keys="*"):
    S3.put_bucket_policy(Bucket=bucket, Policy=policy(
        {"Effect": "Deny", "Principal": "*", "Action": action, "Resource": f"arn:aws:s3:::{bucket}/{keys}"}))


def counts(store, bucket):
    return {key: len(ids) for key, ids in listing(store, bucket)[0].items()}


def with_key(made):
    return stores.Store(COFFER.url, keys=Credentials(made["AccessKey"]["AccessKeyId"], made["AccessKey"]["SecretAccessKey"]))


class Sites(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.minio = cls.enterClassContext(stores.minio(encrypts=True))
        cls.site = cls.minio.as_site("minio", Accounts="*", Encryption="preferred")

    def pair(self, bucket, locked=False, **of_rule):
        replicate(COFFER.bucket(bucket, locked), self.site, [rule(self.minio.bucket(bucket, locked), **of_rule)])
        return bucket

    def test_key_policy_and_bucket_policy_keep_versions_here(self):
        kms = COFFER.client("kms")
        key = kms.create_key()["KeyMetadata"]["Arn"]
        bucket, under_key = COFFER.bucket("revoked"), {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": key}
        for name, size in {"empty": 0, "small": 1, "parts": 9 << 20}.items():
            S3.upload_fileobj(io.BytesIO(bytes(size)), bucket, name, under_key)
        root = {"Effect": "Allow", "Principal": {"AWS": "000000000000"}, "Action": "kms:*", "Resource": "*"}
        denial = root | {"Effect": "Deny", "Principal": {"AWS": "arn:aws:iam::000000000000:role/coffer:replication"}}
        kms.put_key_policy(KeyId=key, Policy=policy(root, denial))
        replicate(bucket, self.site, [rule(self.minio.bucket(bucket), "first")])
        self.assertIn("kms:Decrypt", settled(bucket, resync=True)["LastRefusal"])
        self.assertEqual(({}, "FAILED"), (counts(self.minio, bucket), state(bucket, "parts")))
        kms.put_key_policy(KeyId=key, Policy=policy(root))
        deny(bucket, "s3:GetObjectVersionForReplication", "small")
        self.assertEqual("1", settled(bucket, resync=True)["Failed"])
        self.assertEqual({"empty": 1, "parts": 1}, counts(self.minio, bucket))

    def test_destination_belongs_to_one_account_and_a_suspended_one_sends_nothing(self):
        made = manage("CreateAccount", AccountName="tenant")
        tenant = with_key(made)
        S3.delete_bucket_replication(Bucket=self.pair("ledger"))
        theirs = {"bucket": tenant.bucket("of-tenant"), "rules": [rule("ledger")], "store": tenant}
        for site in (self.site, self.minio.as_site("same-url", Accounts="*")):
            self.assertEqual("InvalidArgument", code(replicate, role=site, **theirs))
        manage("UpdateTarget", Kind="site", Name="minio", Owners="ledger=tenant")
        replicate(role=self.site, **theirs)
        self.assertEqual("InvalidArgument", code(replicate, bucket="ledger", role=self.site, rules=[rule("ledger")]))
        manage("UpdateTarget", Kind="site", Name="minio", Owners="ledger=")
        put("of-tenant", s3=tenant.s3)
        self.assertIn("another account", until(lambda: status("of-tenant", keys=tenant.keys).get("LastOutage"), "an outage"))
        manage("SuspendAccount", AccountId=made["Account"]["AccountId"])
        manage("UpdateTarget", Kind="site", Name="minio", Owners="ledger=*")
        until(lambda: "suspended" in manage("GetTarget", Kind="site", Name="minio")["Target"]["LastError"]["Reason"], "the next outage")
        self.assertEqual({}, counts(self.minio, "ledger"))
        manage("ResumeAccount", AccountId=made["Account"]["AccountId"])
        until(lambda: counts(self.minio, "ledger"), "the replica")

    def test_site_without_encryption_gets_plaintext_only_on_request(self):
        plain = self.enterContext(stores.minio(encrypts=False))
        added = stores.command("target", "add", "site", "plain", "--url", plain.url, "--access-key", plain.keys.access_key,
                               COFFER_TARGET_SECRET=plain.keys.secret_key)
        self.assertEqual((0, True), (added[0], "does not encrypt" in added[1]), added)
        bucket = plain.bucket(COFFER.bucket("unsealed"))
        replicate(bucket, "arn:coffer:site:::plain", [rule(bucket)])
        put(bucket)
        self.assertEqual(("1", {}), (settled(bucket)["Failed"], counts(plain, bucket)))
        manage("UpdateTarget", Kind="site", Name="plain", Encryption="preferred")
        self.assertEqual({"unencrypted": 1}, settled(bucket, resync=True)["LeftOut"])
        manage("UpdateTarget", Kind="site", Name="plain", Encryption="required")
        self.assertIn("does not encrypt", manage("TestTarget", Kind="site", Name="plain", Bucket=bucket)["Reason"])
        put(bucket, "refused")
        self.assertEqual(("1", {"k": 1}), (settled(bucket)["Failed"], counts(plain, bucket)))
        self.assertNotIn("Uploads", plain.s3.list_multipart_uploads(Bucket=bucket, Prefix="refused"))
        self.assertEqual("2", settled(bucket, resync=True)["Failed"], "with the plaintext from before")
        manage("UpdateTarget", Kind="site", Name="plain", Endpoint=COFFER.url, AccessKeyId="another", Secret="another")
        self.assertNotIn("Resync", status(bucket))

    def test_default_key_of_the_destination_stays_and_causes_no_duplicates(self):
        bucket = self.pair("doubled")
        self.minio.s3.put_bucket_encryption(Bucket=bucket, ServerSideEncryptionConfiguration={
            "Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": "first"}}]})
        put(bucket)
        settled(bucket)
        self.assertEqual(("0", {"k": 1}), (settled(bucket, resync=True)["Differed"], counts(self.minio, bucket)))
        self.assertEqual("aws:kms", self.minio.s3.head_object(Bucket=bucket, Key="k")["ServerSideEncryption"])

    def test_resync_adopts_only_what_is_the_same_in_every_respect(self):
        bucket = self.minio.bucket(COFFER.bucket("seeded"))
        opaque = {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": "first"}
        seeded = {"same": {}, "opaque": opaque, "bytes": opaque | {"body": b"date"}, "metadata": {"Metadata": {"a": "b"}}}
        for key, there in seeded.items():
            put(bucket, key)
            put(bucket, key, s3=self.minio.s3, **there)
        replicate(bucket, self.site, [rule(bucket)])
        self.assertEqual({"unencrypted": 1}, settled(bucket, resync=True)["LeftOut"])
        self.assertEqual({"same": 1, "opaque": 1, "bytes": 2, "metadata": 2}, counts(self.minio, bucket))

    def test_hold_is_not_lifted_from_a_twin(self):
        bucket = self.minio.bucket(COFFER.bucket("twins", locked=True), locked=True)
        older = put(bucket, ObjectLockLegalHoldStatus="ON")
        replicate(bucket, self.site, [rule(bucket)])
        put(bucket, ObjectLockLegalHoldStatus="ON")
        self.assertEqual({}, settled(bucket)["LeftOut"])
        newer = self.minio.s3.head_object(Bucket=bucket, Key="k")["VersionId"]
        S3.put_object_legal_hold(Bucket=bucket, Key="k", VersionId=older, LegalHold={"Status": "OFF"})
        settled(bucket)
        for version in ({}, {"VersionId": newer}):
            self.assertEqual("ON", self.minio.s3.head_object(Bucket=bucket, Key="k", **version)["ObjectLockLegalHoldStatus"])

    def test_governance_is_shortened_but_not_removed(self):
        name = {"Bucket": self.pair("governed", locked=True), "Key": "k"}
        put("governed", ObjectLockMode="GOVERNANCE", ObjectLockRetainUntilDate="2090-01-01")
        for retention in ({"Mode": "GOVERNANCE", "RetainUntilDate": "2080-01-01"}, {}):
            settled("governed")
            S3.put_object_retention(**name, Retention=retention, BypassGovernanceRetention=True)
        self.assertEqual({"retention-kept": 1}, settled("governed")["LeftOut"])
        self.assertEqual(2080, self.minio.s3.head_object(**name)["ObjectLockRetainUntilDate"].year)

    def test_hold_that_is_lifted_after_new_tags_is_not_counted(self):
        name = {"Bucket": self.pair("lifted", locked=True), "Key": "k"}
        put("lifted", ObjectLockLegalHoldStatus="ON")
        settled("lifted")
        # A backlog of the key, so that the tags are sent after the hold was lifted.
        S3.put_object(**name, Body=bytes(16 << 20))
        first = {**name, "VersionId": S3.list_object_versions(Bucket="lifted")["Versions"][-1]["VersionId"]}
        S3.put_object_tagging(**first, Tagging={"TagSet": [{"Key": "a", "Value": "b"}]})
        S3.put_object_legal_hold(**first, LegalHold={"Status": "OFF"})
        self.assertNotIn("lock-kept", settled("lifted").get("LeftOut", {}))

    def test_locks_of_the_destination_outlast_a_resync_and_new_tags(self):
        other = stores.coffer(os.environ["SECOND_URL"])
        for bucket, store, site in (("held-in-minio", self.minio, self.site), ("held-in-coffer", other, other.as_site("holding"))):
            with self.subTest(bucket):
                replicate(COFFER.bucket(bucket, locked=True), site, [rule(store.bucket(bucket, locked=True))])
                name = {"Bucket": bucket, "Key": "k"}
                put(bucket, ObjectLockLegalHoldStatus="OFF", ObjectLockMode="GOVERNANCE", ObjectLockRetainUntilDate="2080-01-01")
                settled(bucket)
                store.s3.put_object_legal_hold(**name, LegalHold={"Status": "ON"})
                store.s3.put_object_retention(**name, Retention={"Mode": "GOVERNANCE", "RetainUntilDate": "2090-01-01"})
                S3.put_object_tagging(**name, Tagging={"TagSet": [{"Key": "a", "Value": "b"}]})
                self.assertEqual({"lock-kept": 1}, settled(bucket)["LeftOut"])
                self.assertEqual({"lock-kept": 1}, settled(bucket, resync=True)["LeftOut"])
                there = store.s3.head_object(**name)
                self.assertEqual(("ON", 2090), (there["ObjectLockLegalHoldStatus"], there["ObjectLockRetainUntilDate"].year))
                self.assertEqual(1, len(store.s3.get_object_tagging(**name)["TagSet"]))
        waited = stores.command("replication", "resync", bucket, "--wait")
        self.assertEqual((1, True), (waited[0], "keeps locks" in waited[1]), waited)
        S3.put_object_legal_hold(**name, LegalHold={"Status": "OFF"})
        settled(bucket)
        self.assertEqual("OFF", other.s3.head_object(**name)["ObjectLockLegalHoldStatus"])

    def test_waiting_fails_if_a_rule_leaves_out_kms(self):
        bucket = self.pair("keyed", markers=False)
        put(bucket, ServerSideEncryption="aws:kms")
        S3.delete_object(Bucket=bucket, Key="k")
        waited = stores.command("replication", "status", bucket, "--wait")
        self.assertEqual((1, True), (waited[0], "left out 1 versions not sent: under SSE-KMS" in waited[1]), waited)
        self.assertEqual(0, stores.command("replication", "resync", bucket, "--wait", "--without-kms")[0])
        self.assertEqual({"kms": 1, "delete-marker": 1}, status(bucket)["LeftOut"])
        replicate(bucket, self.site, [rule(bucket, "first")])
        self.assertNotIn("Resync", status(bucket))
        replicate(bucket, self.site, [rule(bucket) | {"ID": "renamed"}])
        self.assertEqual({"kms": 1, "delete-marker": 1}, status(bucket)["LeftOut"])

    def test_keys_that_trouble_minio_fail_alone_and_hidden_ones_are_repaired(self):
        bucket = self.pair("troubling")
        for keys in (["folder/"], ["f/xl.meta", "a", "a/deleted", "a/replaced"], ["f", "e__XLDIR__"]):
            for key in keys:
                put(bucket, key, b"" if key.endswith("/") else b"data")
            settled(bucket)
        self.assertEqual(["COMPLETED", "FAILED", "FAILED"], [state(bucket, key) for key in ("folder/", "f", "e__XLDIR__")])
        self.minio.s3.delete_object(Bucket=bucket, Key="a/deleted")
        put(bucket, "a/replaced", b"foreign", self.minio.s3)
        settled(bucket, resync=True)
        for key in ("a/deleted", "a/replaced"):
            self.assertEqual(b"data", self.minio.s3.get_object(Bucket=bucket, Key=key)["Body"].read())

    def test_stuck_rule_holds_up_no_other_of_its_bucket(self):
        bucket = self.minio.bucket(COFFER.bucket("two-rules"))
        replicate(bucket, self.site, [rule("absent"), rule(bucket, priority=2)])
        for _ in range(3):
            put(bucket)
        self.assertNotIn("LastOutage", settled(bucket))
        self.assertEqual(({"k": 3}, "PENDING"), (counts(self.minio, bucket), state(bucket)))
        S3.delete_bucket_replication(Bucket=bucket)


class Roles(unittest.TestCase):
    def test_rule_needs_a_fit_destination_and_the_right_to_pass_its_role(self):
        source, iam = COFFER.bucket("passed"), COFFER.client("iam")
        role = stores.role("passed", source, COFFER.bucket("passed-copy"))
        S3.create_bucket(Bucket="unversioned")
        foreign = rule("passed-copy")
        foreign["Destination"]["Account"] = "999999999999"
        for unfit in (rule("absent"), rule("unversioned"), rule(source), foreign):
            self.assertEqual("InvalidRequest", code(replicate, bucket=source, role=role, rules=[unfit]))
        iam.create_user(UserName="passer")
        asked = {"bucket": source, "role": role, "rules": [rule("passed-copy")]}
        user = with_key(iam.create_access_key(UserName="passer"))
        for service, expected in {"ec2.amazonaws.com": "AccessDenied", "s3.amazonaws.com": None}.items():
            passing = {"Action": "iam:PassRole", "Resource": role, "Condition": {"StringEquals": {"iam:PassedToService": service}}}
            iam.put_user_policy(UserName="passer", PolicyName="p", PolicyDocument=policy(
                {"Effect": "Allow", "Action": "s3:*", "Resource": "*"}, {"Effect": "Allow"} | passing))
            self.assertEqual(expected, code(replicate, **asked, store=user))

    def test_each_missing_permission_fails_the_version_by_name(self):
        source, copy = COFFER.bucket("by-role"), COFFER.bucket("by-role-copy")
        put(source, Tagging="a=b")
        deny(copy, "s3:ReplicateTags")
        roles = {"assume it": stores.role("distrustful", source, copy, "ec2.amazonaws.com"),
                 "s3:GetObjectVersionForReplication": stores.role("blind", "other", copy),
                 "s3:ReplicateObject": stores.role("astray", source, "other"), "s3:ReplicateTags": stores.role("fit", source, copy)}
        for reason, role in roles.items():
            replicate(source, role, [rule(copy)])
            self.assertIn(reason, settled(source, resync=True)["LastRefusal"])
        self.assertEqual({}, counts(COFFER, copy))
        S3.delete_bucket_policy(Bucket=copy)
        settled(source, resync=True)
        self.assertEqual(["COMPLETED", "REPLICA"], [state(source), state(copy)])
        marker = S3.delete_object(Bucket=source, Key="k")["VersionId"]
        self.assertEqual({}, settled(source, resync=True)["LeftOut"])
        S3.delete_object(Bucket=source, Key="k", VersionId=marker)
        self.assertEqual({"not-current": 1}, settled(source, resync=True)["LeftOut"])


if __name__ == "__main__":
    unittest.main()
