#!/usr/bin/env python3
"""Moves a real MinIO into Coffer, kills each party on the way, and checks the result with other clients."""

import csv
import datetime
import json
import os
import random
import subprocess
import sys
import time
import urllib.parse
from typing import Any

import boto3
from botocore.exceptions import ClientError
from servers import COFFER, Server, Site, require, site

FILE_NAMES = ["plain.txt", "a b+c&d=e.txt", "100%.txt", "grüße/日本語 🎉.txt", "what?#.txt", "deep/er/'q\".txt", "-dash", "=1+1"]
ODD_KEYS = ["line\nbreak", "tab\tand\x01", "folder/", "back\\slash", " space ", "x" * 250 + "/" + "y" * 250]
HIDDEN_KEYS = ["a/b", "a/b/c/d", "a/[*?", "a/back\\slash"]
LARGE_BYTES = 200 << 20
READER = ["s3:Get*", "s3:List*"]
AUDITOR = [
    {"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]},
    {"Effect": "Deny", "Action": ["s3:PutObject"], "Resource": ["arn:aws:s3:::files/*"]},
]


def expect(holds: object, claim: str, seen: object = "") -> None:
    if not holds:
        sys.exit(f"FAILED: {claim}\n{seen}")
    print(f"ok: {claim}", flush=True)


def refusal(call: Any, **arguments: object) -> str:
    try:
        call(**arguments)
    except ClientError as refused:
        return str(refused.response["Error"]["Code"])
    return ""


class Move:
    """The two servers, and the steps in their order."""

    def __init__(self, here: Site) -> None:
        self.folder = here.folder
        self.authority = self.folder / "certificates" / "public.crt"
        self.authority.parent.mkdir()
        subject = ["-subj", "/CN=minio", "-addext", "subjectAltName=IP:127.0.0.1"]
        files = ["-keyout", str(self.authority.with_name("private.key")), "-out", str(self.authority)]
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", *subject, *files], check=True, capture_output=True)
        self.minio, self.coffer = here.minio(self.authority.parent), here.coffer()
        self.variables = here.clients(self.minio, self.coffer) | {
            "SSL_CERT_FILE": str(self.authority),
            "COFFER_SOURCE_CA_BUNDLE": str(self.authority),
            "COFFER_SOURCE_ACCESS_KEY_ID": "importer",
            "COFFER_SOURCE_SECRET_ACCESS_KEY": "secret-of-importer",
            "RESTIC_PASSWORD": "of this run",
            "RESTIC_CACHE_DIR": str(self.folder / "restic"),
        }
        self.old, self.new = self.s3(self.minio), self.s3(self.coffer)
        self.command = [COFFER, "import", "--from", self.minio.url]

    def s3(self, server: Server, user: str = "") -> Any:
        key, secret = (user, f"secret-of-{user}") if user else (server.key, server.secret)
        return boto3.client(
            "s3", "us-east-1", verify=str(self.authority), endpoint_url=server.url, aws_access_key_id=key, aws_secret_access_key=secret
        )

    def run(self, *command: str, status: int = 0, **variables: str) -> str:
        done = subprocess.run(command, env=self.variables | variables, cwd=self.folder, text=True, capture_output=True, check=False)
        if done.returncode != status:
            sys.exit(f"FAILED: {' '.join(command)} exits with {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def as_alice(self, server: Server, *command: str) -> str:
        repository = f"s3:{server.url}/restic"
        keys = {"AWS_ACCESS_KEY_ID": "alice", "AWS_SECRET_ACCESS_KEY": "secret-of-alice", "AWS_CA_BUNDLE": str(self.authority)}
        return self.run(*command, status=0, AWS_ENDPOINT_URL=server.url, RESTIC_REPOSITORY=repository, **keys)

    def add_users(self) -> None:
        importer = [
            {"Effect": "Allow", "Action": READER, "Resource": ["arn:aws:s3:::*"]},
            {"Effect": "Allow", "Action": ["admin:*"]},
        ]
        for name, statements in (("reader", importer), ("auditor", AUDITOR)):
            (self.folder / name).write_text(json.dumps({"Version": "2012-10-17", "Statement": statements}))
            self.run("mc", "admin", "policy", "create", "old", name, name)
        for user in ("alice", "bob", "carol", "importer"):
            self.run("mc", "admin", "user", "add", "old", user, f"secret-of-{user}")
        self.run("mc", "admin", "group", "add", "old", "auditors", "bob")
        for policy, holder in (
            ("readwrite", "--user=alice"),
            ("readwrite", "--user=carol"),
            ("reader", "--user=importer"),
            ("auditor", "--group=auditors"),
        ):
            self.run("mc", "admin", "policy", "attach", "old", policy, holder)
        self.run("mc", "admin", "user", "disable", "old", "carol")
        self.run("mc", "admin", "user", "svcacct", "add", "old", "alice", "--access-key", "app", "--secret-key", "secret-of-app")

    def add_files(self) -> None:
        sizes = {name: random.randrange(100_000) for name in FILE_NAMES} | {"empty": 0, "parts": 20 << 20, "large": LARGE_BYTES}
        for name, size in (sizes | {f"many/{number}": 100 for number in range(1100)}).items():
            path = self.folder / "files" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(os.urandom(size))
        self.old.create_bucket(Bucket="files")
        # Listings of S3 have whole seconds, and aws s3 sync copies a file that seems newer than its object.
        time.sleep(1)
        self.as_alice(self.minio, "aws", "s3", "sync", "--quiet", "files", "s3://files")
        self.as_alice(self.minio, "restic", "init")
        self.as_alice(self.minio, "restic", "backup", "files", "--exclude", "large")

    def add_versions(self) -> None:
        old = self.old
        old.create_bucket(Bucket="versions")
        old.put_object(Bucket="versions", Key=ODD_KEYS[0], Body=b"before versioning")
        old.put_bucket_versioning(Bucket="versions", VersioningConfiguration={"Status": "Enabled"})
        for key in ODD_KEYS:
            for number in range(3):
                body = b"" if key.endswith("/") else os.urandom(100)
                old.put_object(
                    Bucket="versions", Key=key, Body=body, Tagging=f"n={number}&a+b=c", Metadata={"n": str(number)}, CacheControl="no-cache"
                )
                if number == 1:
                    old.delete_object(Bucket="versions", Key=key)
        for _ in range(1050):
            old.put_object(Bucket="versions", Key="busy", Body=os.urandom(8))
        old.delete_object(Bucket="versions", Key="busy")
        old.put_object(Bucket="versions", Key="kms", Body=b"kms", ServerSideEncryption="aws:kms", SSEKMSKeyId="first")
        old.put_object(Bucket="versions", Key="sse-s3", Body=os.urandom(100_000), ServerSideEncryption="AES256")
        old.put_object(Bucket="versions", Key="sse-c", Body=b"mine", SSECustomerAlgorithm="AES256", SSECustomerKey="k" * 32)
        old.create_bucket(Bucket="locks", ObjectLockEnabledForBucket=True)
        until = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=9)
        old.put_object(Bucket="locks", Key="free", Body=b"free")
        old.put_object(Bucket="locks", Key="held", Body=b"held", ObjectLockLegalHoldStatus="ON")
        old.put_object(Bucket="locks", Key="kept", Body=b"kept", ObjectLockMode="COMPLIANCE", ObjectLockRetainUntilDate=until)
        self.run("mc", "retention", "set", "--default", "governance", "1d", "old/locks")
        self.run("mc", "ilm", "rule", "add", "old/versions", "--noncurrent-expire-days", "30")
        self.run("mc", "quota", "set", "old/files", "--size", "1GiB")
        self.run("mc", "anonymous", "set", "download", "old/files/deep")
        self.run("mc", "tag", "set", "old/files", "team=red")
        self.run("mc", "admin", "cluster", "iam", "export", "old")
        self.run("mc", "admin", "cluster", "bucket", "export", "old")

    def refuse_bad_input(self) -> None:
        (self.folder / "cut.zip").write_bytes((self.folder / "old-iam-info.zip").read_bytes()[:-100])
        for words, variables, cause in (
            ([], {"COFFER_SOURCE_SECRET_ACCESS_KEY": "wrong-secret"}, "the source answers SignatureDoesNotMatch"),
            ([], {"AWS_SECRET_ACCESS_KEY": "wrong-secret"}, "the target answers SignatureDoesNotMatch"),
            ([], {"COFFER_SOURCE_CA_BUNDLE": ""}, "certificate that is not trusted"),
            (["--bucket", "absent"], {}, "NoSuchBucket"),
            (["--iam-export", "cut.zip"], {}, "truncated"),
            (["--bucket-export", "old-iam-info.zip"], {}, "not an export of buckets"),
        ):
            said = self.run(*self.command, *words, status=1, **variables)
            expect(cause in said, f"bad input is named: {cause}", said)
        said = self.run(*self.command, "--dry-run", "--iam-export", "old-iam-info.zip", status=1)
        expect("sse-c" in said and "SSE-C" in said and "admin:" in said, "the dry run names SSE-C and admin actions", said)
        expect("--public-bucket files" in said, "a public bucket has to be named", said)
        expect(not self.new.list_buckets()["Buckets"], "nothing has been written")

    def import_with_kills(self) -> None:
        slow = [*self.command, "--bucket", "files", "--public-bucket", "files", "--rate", "15MiB"]
        with subprocess.Popen(slow, env=self.variables, stdout=subprocess.DEVNULL) as first:
            while first.poll() is None and not self.parts():
                time.sleep(0.2)
            first.kill()
        expect(self.parts(), "the importer was killed within a large object")
        with subprocess.Popen(slow, env=self.variables, stdout=subprocess.PIPE, text=True) as second:
            assert second.stdout is not None
            next(line for line in second.stdout if line.startswith("copy: bucket files"))
            time.sleep(2)
            killed = second.poll() is None
            for server in (self.coffer, self.minio):
                server.kill()
            for server in (self.coffer, self.minio):
                server.start()
            said = second.communicate()[0]
        expect(killed and second.returncode == 0, "the next run outlives kill -9 of both servers", said)
        expect("Uploads" not in self.new.list_multipart_uploads(Bucket="files"), "no upload is left over")
        exports = ["--iam-export", "old-iam-info.zip", "--bucket-export", "old-bucket-metadata.zip"]
        said = self.run(*self.command, *exports, "--public-bucket", "files", "--version-table", "ids.csv", status=1)
        left = [line for line in said.splitlines() if line.startswith("not carried over: ") and "admin:" not in line]
        expect(len(left) == 1 and "SSE-C" in left[0], "of the data, only the SSE-C object is left behind", said)
        written = said + self.coffer.log.read_text() + "".join(path.read_text() for path in (self.folder / "coffer").glob("audit*.log"))
        expect("ImportObject" in written and "secret-of-" not in written, "imports are audited, and no secret is written")

    def parts(self) -> bool:
        if refusal(self.new.head_bucket, Bucket="files"):
            return False
        uploads = self.new.list_multipart_uploads(Bucket="files").get("Uploads", [])
        return any("Parts" in self.new.list_parts(Bucket="files", Key=one["Key"], UploadId=one["UploadId"]) for one in uploads)

    def compare_versions(self) -> None:
        with (self.folder / "ids.csv").open() as table:
            ids = {row["old_version_id"]: row["new_version_id"] for row in csv.DictReader(table)}

        def listed(s3: Any, bucket: str) -> list[tuple[object, ...]]:
            pages = list(s3.get_paginator("list_object_versions").paginate(Bucket=bucket))
            return [
                (
                    one["Key"],
                    ids.get(one["VersionId"], one["VersionId"]),
                    one["IsLatest"],
                    one["LastModified"].replace(microsecond=0),
                    one.get("ETag") or None,
                )
                for kind in ("Versions", "DeleteMarkers")
                for page in pages
                for one in page.get(kind, [])
                if one["Key"] != "sse-c"
            ]

        for bucket in ("files", "versions", "locks"):
            old, new = listed(self.old, bucket), listed(self.new, bucket)
            expect(old and old == new, f"{bucket}: the same {len(old)} versions, times and ETags in the same order", set(old) ^ set(new))

    def check_settings_and_locks(self) -> None:
        new = self.new
        for key in ("held", "kept"):
            version = new.head_object(Bucket="locks", Key=key)["VersionId"]
            expect(
                refusal(new.delete_object, Bucket="locks", Key=key, VersionId=version) == "AccessDenied", f"locks/{key} cannot be deleted"
            )
        expect("ObjectLockMode" not in new.head_object(Bucket="locks", Key="free"), "the default retention locks no old object")
        expect("Rule" in new.get_object_lock_configuration(Bucket="locks")["ObjectLockConfiguration"], "the default retention is on")
        expect(new.get_bucket_lifecycle_configuration(Bucket="versions")["Rules"], "the lifecycle rule is on")
        expect(new.head_object(Bucket="versions", Key="kms")["ServerSideEncryption"] == "aws:kms", "SSE-KMS stays SSE-KMS")
        expect(str(1 << 30) in self.run(COFFER, "quota", "show", "files", "--json"), "the quota is set")
        public = f"{self.coffer.url}/files/{urllib.parse.quote(FILE_NAMES[5])}"
        self.run("curl", "--fail", "--silent", "--output", os.devnull, public)
        self.run("curl", "--fail", "--silent", f"{self.coffer.url}/files/plain.txt", status=22)

    def use_old_clients(self) -> None:
        for user, reads, writes in (
            ("alice", "", ""),
            ("app", "", ""),
            ("bob", "", "AccessDenied"),
            ("carol", "InvalidAccessKeyId", "InvalidAccessKeyId"),
        ):
            s3 = self.s3(self.coffer, user)
            seen = refusal(s3.get_object, Bucket="versions", Key="kms"), refusal(s3.put_object, Bucket="files", Key="new", Body=b"")
            expect(seen == (reads, writes), f"the old key of {user}: read {reads or 'allowed'}, write {writes or 'allowed'}", seen)
        self.new.delete_object(Bucket="files", Key="new")
        said = self.run("rclone", "check", "--download", "old:files", "new:files") + self.run("rclone", "check", "files", "new:files")
        expect(said.count("0 differences found") == 2, "rclone check finds no difference", said)
        said = self.as_alice(self.coffer, "restic", "check", "--read-data")
        expect("no errors were found" in said, "restic check --read-data finds no error", said)
        said = self.as_alice(self.coffer, "aws", "s3", "sync", "files", "s3://files")
        expect(not said, "aws s3 sync from the original folder copies nothing", said)

    def import_hidden_keys(self) -> None:
        self.old.create_bucket(Bucket="hidden")
        self.old.put_bucket_versioning(Bucket="hidden", VersioningConfiguration={"Status": "Enabled"})
        for key in ("a", *HIDDEN_KEYS):
            self.old.put_object(Bucket="hidden", Key=key, Body=b"old")
            self.old.delete_object(Bucket="hidden", Key=key)
            self.old.put_object(Bucket="hidden", Key=key, Body=b"new")
        expect(self.old.list_objects_v2(Bucket="hidden")["KeyCount"] == 1, "MinIO hides the keys below an object")
        for words in ([], ["--delete", "--skip-hidden-keys"]):
            said = self.run(*self.command, "--bucket", "hidden", *words, status=1 if words else 0)
            page = self.new.list_object_versions(Bucket="hidden")
            keys = sorted(one["Key"] for one in page["Versions"] + page["DeleteMarkers"])
            expect(keys == sorted(["a", *HIDDEN_KEYS] * 3), f"Coffer has all their versions after {' '.join(['import', *words])}", said)

    def last_pass(self) -> None:
        old = self.old
        old.delete_object(
            Bucket="versions",
            Key="sse-c",
            VersionId=old.list_object_versions(Bucket="versions", Prefix="sse-c")["Versions"][0]["VersionId"],
        )
        old.put_object(Bucket="files", Key="plain.txt", Body=b"changed")
        old.delete_object(Bucket="files", Key="empty")
        old.put_object_tagging(Bucket="versions", Key="kms", Tagging={"TagSet": [{"Key": "new", "Value": "tag"}]})
        old.put_object_legal_hold(Bucket="locks", Key="held", LegalHold={"Status": "OFF"})
        said = self.run(*self.command, "--verify", status=1)
        expect(said.count("differs: ") == 4, "--verify finds the four changes", said)
        said = self.run(*self.command, "--delete", status=1)
        expect(
            "total: 1 copied (7 B), 1 with new tags or locks" in said and "1 deleted" in said, "the last pass copies only the changes", said
        )
        expect("not carried over: locks/held" in said, "it lifts no legal hold, and names the conflict", said)
        self.run(*self.command, "--bucket", "locks", "--overwrite")
        said = self.run(*self.command, "--verify")
        expect("different" not in said, "--verify finds both sides equal", said)


def main() -> None:
    require("minio", "mc", "aws", "rclone", "restic", "openssl", "curl")
    with site() as here:
        move = Move(here)
        move.add_users()
        move.add_files()
        move.add_versions()
        move.refuse_bad_input()
        move.import_with_kills()
        move.compare_versions()
        move.check_settings_and_locks()
        move.use_old_clients()
        move.import_hidden_keys()
        move.last_pass()
    print("EVERYTHING HOLDS")


if __name__ == "__main__":
    main()
