"""Follows docs/operate/replication.md. The given server is the second site; the first is started here."""

import contextlib
import json
import os
import re
import subprocess
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import boto3

CHECKOUT = Path(__file__).resolve().parents[4]
PAGE = (CHECKOUT / "docs/operate/replication.md").read_text()
PREPARE, CONNECT, RESYNC, WATCH = re.findall(r"```sh\n(.*?)```", PAGE, re.DOTALL)
FORWARD, BACKWARD = "FROM=first TO=second URL=$SECOND_URL\n" + CONNECT, "FROM=second TO=first URL=$FIRST_URL\n" + CONNECT
KEY, SECRET = os.environ["AWS_ACCESS_KEY_ID"], os.environ["AWS_SECRET_ACCESS_KEY"]
SECOND = os.environ["AWS_ENDPOINT_URL"]
BUCKET = "photos"
LATE = 9
ODD = 'a "b"\n+%20/../é 雪'


def contents(s3: Any) -> list[tuple[Any, ...]]:
    """All that replication keeps of each version and delete marker."""
    listing = s3.list_object_versions(Bucket=BUCKET)
    found: list[tuple[Any, ...]] = [
        (marker["Key"], marker["VersionId"], marker["LastModified"], marker["IsLatest"])
        for marker in listing.get("DeleteMarkers", [])
    ]
    for version in listing.get("Versions", []):
        name = {"Bucket": BUCKET, "Key": version["Key"], "VersionId": version["VersionId"]}
        read = s3.get_object(**name, ChecksumMode="ENABLED")
        kept = [read.get(field) for field in ("ETag", "LastModified", "Metadata", "ContentType", "ChecksumCRC32")]
        tags = s3.get_object_tagging(**name)["TagSet"]
        found.append((name, version["IsLatest"], kept, tags, hash(read["Body"].read())))
    return found


class SecondSiteTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.variables = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")} | {
            "PATH": f"{CHECKOUT}/deploy/bin:{os.environ['PATH']}",
            "AWS_CONFIG_FILE": str(self.folder / "config"),
            "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
            "AWS_EC2_METADATA_DISABLED": "true",
            "COFFER_BUILD": "never",
            "COFFER_JAVA_OPTS": "-XX:TieredStopAtLevel=1 -Dcoffer.warming-rounds=0"
            " -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:+UseTransparentHugePages"
            " -XX:-AOTReplayTraining",
            "COFFER_ROOT_ACCESS_KEY_ID": KEY,
            "COFFER_ROOT_SECRET_ACCESS_KEY": SECRET,
        }

    @contextlib.contextmanager
    def first_site(self, data: str) -> Iterator[Any]:
        words = ["coffer", "serve", "--port", "0", "--data", str(self.folder / data)]
        with subprocess.Popen(words, env=self.variables, stdout=subprocess.PIPE, text=True) as node:
            try:
                assert node.stdout
                url = next(line for line in node.stdout if line.startswith("coffer ready ")).split()[2]
                profiles = ""
                for site, endpoint in (("first", url), ("second", SECOND)):
                    given = {"URL": endpoint, "KEY": KEY, "SECRET": SECRET}
                    self.variables |= {f"{site.upper()}_{name}": value for name, value in given.items()}
                    profiles += (
                        f"[profile {site}]\nendpoint_url = {endpoint}\nregion = us-east-1\n"
                        f"aws_access_key_id = {KEY}\naws_secret_access_key = {SECRET}\n"
                    )
                (self.folder / "config").write_text(profiles)
                yield boto3.client("s3", endpoint_url=url)
            finally:
                node.kill()

    def follow(self, block: str, status: int = 0) -> str:
        words = ["bash", "-euo", "pipefail", "-c", block]
        variables = self.variables | {"AWS_PROFILE": "first"}
        done = subprocess.run(
            words, cwd=self.folder, env=variables, capture_output=True, text=True, timeout=120, check=False
        )
        self.assertEqual(status, done.returncode, block + done.stdout + done.stderr)
        return done.stdout

    def write(self, s3: Any) -> None:
        for number in range(5):
            s3.put_object(Bucket=BUCKET, Key=ODD, Body=b"x" * number, Metadata={"n": str(number)}, Tagging="a=b")
        s3.put_object(Bucket=BUCKET, Key="gone", Body=b"gone", ContentType="text/plain")
        s3.delete_object(Bucket=BUCKET, Key="gone")
        large = self.folder / "large"
        large.write_bytes(os.urandom(9 << 20))
        s3.upload_file(str(large), BUCKET, "large", {"ServerSideEncryption": "aws:kms"})

    def outage(self, first: Any, second: Any) -> None:
        """Changes wait and lose their rule, and the second site has a newer version."""
        update = 'coffer target update site other --access-key "$SECOND_KEY"'
        failed = self.follow(f"COFFER_TARGET_SECRET=wrong-secret {update}; coffer target test site other 2>&1", 1)
        self.assertIn("SignatureDoesNotMatch", failed)
        for _ in range(LATE):
            first.put_object(Bucket=BUCKET, Key="late", Body=b"older")
        second.put_object(Bucket=BUCKET, Key="late", Body=b"newer")
        rules = first.get_bucket_replication(Bucket=BUCKET)["ReplicationConfiguration"]
        rules["Rules"][0]["ID"] = "renamed"
        first.put_bucket_replication(Bucket=BUCKET, ReplicationConfiguration=rules)
        self.assertEqual("PENDING", first.head_object(Bucket=BUCKET, Key="late")["ReplicationStatus"])
        test = "coffer target test site other --bucket absent 2>&1"
        self.assertIn("NoSuchBucket", self.follow(f"COFFER_TARGET_SECRET=$SECOND_SECRET {update}; {test}", 1))
        self.follow(WATCH)
        self.assertEqual(LATE + 1, len(second.list_object_versions(Bucket=BUCKET, Prefix="late")["Versions"]))
        self.assertEqual(b"newer", second.get_object(Bucket=BUCKET, Key="late")["Body"].read())

    def site_is_this_store(self, first: Any) -> None:
        update = 'coffer target update site other --url "$FIRST_URL" --access-key "$FIRST_KEY"'
        self.follow(f"COFFER_TARGET_SECRET=$FIRST_SECRET {update}")
        first.put_object(Bucket=BUCKET, Key="alone", Body=b"x")
        self.assertIn("this same bucket", self.follow(WATCH, status=1))
        self.assertEqual("FAILED", first.head_object(Bucket=BUCKET, Key="alone")["ReplicationStatus"])

        # The sender that is running must not take a change that was made under the next rule.
        first.create_bucket(Bucket="beside")
        first.put_bucket_versioning(Bucket="beside", VersioningConfiguration={"Status": "Enabled"})
        rules = first.get_bucket_replication(Bucket=BUCKET)["ReplicationConfiguration"]
        rules["Rules"][0]["Destination"]["Bucket"] = "arn:aws:s3:::beside"
        first.put_bucket_replication(Bucket=BUCKET, ReplicationConfiguration=rules)
        first.put_object(Bucket=BUCKET, Key="next", Body=b"x")
        first.get_waiter("object_exists").wait(Bucket="beside", Key="next", WaiterConfig={"Delay": 0.2, "MaxAttempts": 300})

    def back_up_with_a_pending_version(self, first: Any) -> None:
        update = 'coffer target update site other --access-key "$SECOND_KEY"'
        self.follow(f"COFFER_TARGET_SECRET=wrong-secret {update}")
        first.put_object(Bucket=BUCKET, Key="pending", Body=b"x")
        self.follow("coffer backup --data new --to backup")

    def restored_site_needs_a_resync(self, second: Any) -> None:
        self.follow("coffer restore --from backup --data restored --root-key new/root-key")
        with self.first_site("restored"):
            self.follow('COFFER_TARGET_SECRET=$SECOND_SECRET coffer target update site other --access-key "$SECOND_KEY"')
            self.assertIn("STORE_PAUSED", self.follow("coffer status --json || true"))
            self.follow("coffer resume")
            self.assertIn("restored from a backup", self.follow(WATCH, status=1))
            self.assertNotIn("Contents", second.list_objects_v2(Bucket=BUCKET, Prefix="pending"))
            self.assertNotIn("restored", self.follow("coffer replication resync photos --wait"))
            self.assertEqual("REPLICA", second.head_object(Bucket=BUCKET, Key="pending")["ReplicationStatus"])

    def test_first_site_is_lost_and_refilled(self) -> None:
        second = boto3.client("s3")
        with self.first_site("old") as first:
            first.create_bucket(Bucket=BUCKET)
            first.put_object(Bucket=BUCKET, Key="existing", Body=b"before versioning")
            self.follow(f"for SITE in first second; do\n{PREPARE}done")
            self.assertIn("1 versions compared, 1 differed", self.follow(FORWARD + RESYNC))
            self.write(first)
            self.follow(WATCH)
            self.assertEqual("COMPLETED", first.head_object(Bucket=BUCKET, Key="large")["ReplicationStatus"])
            self.assertEqual("REPLICA", second.head_object(Bucket=BUCKET, Key="large")["ReplicationStatus"])

            first.put_object_tagging(Bucket=BUCKET, Key=ODD, Tagging={"TagSet": [{"Key": "c", "Value": "d"}]})
            self.follow(WATCH)
            self.assertEqual(contents(first), contents(second))
            self.outage(first, second)
            self.site_is_this_store(first)
        second.put_object(Bucket=BUCKET, Key=ODD, Body=b"during the disaster")
        with self.first_site("new") as first:
            self.follow("SITE=first\n" + PREPARE)
            self.assertNotEqual(contents(first), contents(second))
            self.assertIn("20 versions compared, 20 differed", self.follow(BACKWARD + RESYNC))
            second.delete_object(Bucket=BUCKET, Key="existing")
            self.follow("AWS_PROFILE=second " + RESYNC)
            self.follow(FORWARD + RESYNC)
            first.put_object(Bucket=BUCKET, Key="back", Body=b"at the first site")
            self.follow(WATCH)
            self.assertEqual(contents(first), contents(second))

            first.put_object(Bucket=BUCKET, Key="own\n", Body=b"x", SSECustomerAlgorithm="AES256", SSECustomerKey="k" * 32)
            self.assertIn("own?: it is encrypted with SSE-C", self.follow(WATCH, status=1))
            rule = json.loads(self.follow("coffer replication resync photos --wait --json", status=1))["rules"][0]
            self.assertEqual((1, 23, 1), (rule["failed"], rule["resync"]["compared"], rule["resync"]["differed"]))
            own = first.list_object_versions(Bucket=BUCKET, Prefix="own")["Versions"][0]
            first.delete_object(Bucket=BUCKET, Key=own["Key"], VersionId=own["VersionId"])
            self.back_up_with_a_pending_version(first)
        self.restored_site_needs_a_resync(second)


if __name__ == "__main__":
    unittest.main()
