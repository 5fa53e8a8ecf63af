"""Random histories are imported from MinIO, go on in Coffer, and are replicated. Every difference must have been reported.

SEEDS is a range such as 1-4. A seed decides the history, and by its remainder the kind of destination.
"""

import collections
import os
import random
import re
import unittest

from botocore.credentials import Credentials
from differential import checks, stores
from differential.history import HEADERS, KEYS, NESTED, ONLY_IN_COFFER, History
from differential.reader import listing, read

FIRST, LAST = map(int, os.environ["SEEDS"].split("-"))
SEEDS_IN_ONE_IMPORT = 8
COFFER = stores.coffer()


class Differential(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.minio = cls.enterClassContext(stores.minio(encrypts=True))
        sites = [cls.minio, cls.enterClassContext(stores.minio(encrypts=False)), stores.coffer(os.environ["SECOND_URL"])]
        cls.destinations = [(store, store.as_site(f"differential-{number}", Encryption="preferred"))
                            for number, store in enumerate(sites)] + [(COFFER, None)]
        cls.counts = collections.Counter()

    def test_histories(self):
        for first in range(FIRST, LAST + 1, SEEDS_IN_ONE_IMPORT):
            histories = {seed: self.begin(seed) for seed in range(first, min(first + SEEDS_IN_ONE_IMPORT, LAST + 1))}
            self.imports(list(histories.values()))
            # They take turns, so that one's wait for its rule is another's time to write.
            running = {seed: self.replicates(history, *self.destinations[seed % 4]) for seed, history in histories.items()}
            while running:
                running = {seed: steps for seed, steps in running.items() if next(steps, False)}
        print(dict(self.counts))
        self.assertGreater(self.counts["versions imported"], 5 * (LAST - FIRST))

    def object_to(self, objections, bucket, said):
        with self.subTest(bucket):
            objections = list(objections)
            if objections:
                self.fail("\n".join([*objections, *(line for line in str(said).splitlines() if bucket in line)]))

    def begin(self, seed):
        chance = random.Random(seed)
        bucket, locked = f"seed-{seed:05}", chance.random() < 0.4
        self.minio.s3.create_bucket(Bucket=bucket, ObjectLockEnabledForBucket=locked)
        if chance.random() < 0.6:
            self.minio.versioning(bucket, "Enabled")
        keys = ["plain", *chance.sample(KEYS[1:], 4), *chance.choice([[], NESTED])]
        return History(chance, self.minio, bucket, locked, keys, in_coffer=False)

    def run_import(self, histories, *options):
        return self.import_with(*[word for history in histories for word in ("--bucket", history.bucket)], *options)

    def import_with(self, *options):
        return stores.command("import", "--from", self.minio.url, "--retry-for", "5s", *options,
                              COFFER_SOURCE_CA_BUNDLE=str(self.minio.certificate), COFFER_SOURCE_ACCESS_KEY_ID=self.minio.keys.access_key,
                              COFFER_SOURCE_SECRET_ACCESS_KEY=self.minio.keys.secret_key)

    def sides(self, history):
        return history.bucket, read(self.minio, history.bucket, history.keys, history.ids), read(COFFER, history.bucket, history.keys)

    def imports(self, histories):
        for history in histories:
            history.run(20)
        self.run_import(histories)
        for history in histories:
            history.changes.clear()
            history.run(12)
        self.verifies(histories, [self.sides(history) for history in histories])
        _, said = self.run_import(histories, "--delete", "--max-delete", "100")
        all_sides = [self.sides(history) for history in histories]
        for history, sides in zip(histories, all_sides, strict=True):
            weakened = [key for key, kinds in history.changes.items() if kinds & {"hold", "retain"}]
            self.object_to([*checks.unreported_by_import(*sides, said), *checks.not_imported(*sides, weakened)], history.bucket, said)
            self.counts["versions imported"] += sum(len(key.versions) for key in sides[2].values())
        self.verifies(histories, all_sides)

    def verifies(self, histories, all_sides):
        code, said = self.run_import(histories, "--verify")
        for bucket, source, target in all_sides:
            differing = checks.differing(source, target)
            silent = ["--verify exits with 0"] if differing and code == 0 else []
            self.object_to([*checks.unreported_by_import(bucket, source, target, said), *silent], bucket, said)
            self.counts["differing keys shown to --verify"] += len(differing)

    def replicates(self, imported, store, site):
        chance, bucket = imported.random, imported.bucket
        history = History(chance, COFFER, bucket, imported.locked, [*imported.keys, chance.choice(ONLY_IN_COFFER)], in_coffer=True)
        history.ids.update(listing(COFFER, bucket)[0])
        history.run(5)
        COFFER.versioning(bucket, "Enabled")
        copy = store.bucket(bucket + "-copy", history.locked)
        is_minio = store in [minio for minio, _ in self.destinations[:2]]
        replicas = checks.Replicas(is_minio, store.kms_key and chance.random() < 0.8, chance.random() < 0.8, history.changes)
        rule = stores.rule(copy, replicas.sends_kms and store.kms_key, replicas.sends_markers)
        stores.replicate(bucket, site or stores.role(bucket, bucket, copy), [rule])

        def compare():
            status = stores.settled(bucket)
            source = read(COFFER, bucket, history.keys)
            self.object_to(replicas.objections(source, read(store, copy, history.keys), status), bucket, status)
            return source

        stores.status(bucket, resync=True)
        history.run(6)
        yield True
        stores.settled(bucket)
        if not history.locked:
            store.versioning(copy, "Suspended")
        history.run(6)
        store.versioning(copy, "Enabled")
        history.run(10)
        yield True
        compare()
        stores.status(bucket, resync=True)
        yield True
        self.counts.update(f"versions {version.status or 'left out'}" for key in compare().values() for version in key.versions)
        before = listing(store, copy)
        stores.settled(bucket, resync=True)
        after = listing(store, copy)
        self.object_to([f"another resync has changed\n  {before} to\n  {after}"] * (before != after), bucket, "")

    def test_keys_with_damaged_metadata_are_named_and_their_copies_kept(self):
        bucket = "damaged"
        self.minio.s3.create_bucket(Bucket=bucket)
        damages = {"empty": lambda _: b"", "f/cut": lambda file: file[:60], "f/[*?/": lambda file: b"x" * len(file),
                   "only/g/flipped": lambda file: file[:150] + bytes([file[150] ^ 1]) + file[151:]}
        for key in ["sound", "f/sound", "f/folder/", *damages]:
            self.minio.s3.put_object(Bucket=bucket, Key=key, Body=b"")
        code, said = self.import_with("--bucket", bucket)
        self.assertEqual(0, code, said)
        for key, damage in damages.items():
            file = self.minio.drive / bucket / (key[:-1] + "__XLDIR__" if key.endswith("/") else key) / "xl.meta"
            file.write_bytes(damage(file.read_bytes()))
        for option, finding in {"--delete": "not carried over", "--verify": "not verified"}.items():
            code, said = self.import_with("--bucket", bucket, option)
            named = re.findall(f"(?m)^{finding}: {bucket}/(.*): MinIO does not list it, and its xl.meta is damaged", said)
            self.assertEqual((1, sorted(damages)), (code, sorted(named)), said)
        self.assertEqual(3 + len(damages), COFFER.s3.list_objects_v2(Bucket=bucket)["KeyCount"])

    def test_keys_that_lost_their_metadata_are_named_and_nothing_is_deleted(self):
        bucket, large = "bereft", os.urandom(200_000)
        hidden = ["a/b/c/back\\slash/d", "a/x\\y", "a/[*?", "a/[x/y/z"]
        lost = ["top", "f/one", "only/g/one", "a/b", "a/c/d/e", "a/b/c/back\\slash/e", "s\\t", "parent"]
        self.minio.s3.create_bucket(Bucket=bucket)
        for key in ["a", "f/sound", "deleted", "parent/child", *hidden, *lost]:
            self.minio.s3.put_object(Bucket=bucket, Key=key, Body=large)
        self.minio.s3.put_object(Bucket=bucket, Key="small/one", Body=b"within its xl.meta")
        everything = 5 + len(hidden) + len(lost)
        code, said = self.import_with("--bucket", bucket)
        self.assertEqual((0, everything), (code, COFFER.s3.list_objects_v2(Bucket=bucket)["KeyCount"]), said)
        self.minio.s3.delete_object(Bucket=bucket, Key="deleted")
        (self.minio.drive / bucket / "small/one/xl.meta").unlink()
        code, said = self.import_with("--bucket", bucket, "--delete")
        self.assertEqual((1, True), (code, f"{bucket}/small/one: it is kept" in said), said)
        for key in lost:
            (self.minio.drive / bucket / key / "xl.meta").unlink()
        for option, finding in {"--delete": "not carried over", "--verify": "not verified"}.items():
            code, said = self.import_with("--bucket", bucket, option)
            named = re.findall(f"(?m)^{finding}: {bucket}/(.*): MinIO does not list it: its data is there", said)
            self.assertEqual((1, sorted(lost)), (code, sorted(named)), said)
        self.assertEqual(everything, COFFER.s3.list_objects_v2(Bucket=bucket)["KeyCount"])

    def test_user_without_rights_in_kms_reads_what_minio_had_under_a_key(self):
        name = {"Bucket": self.minio.bucket("under-key"), "Key": "k"}
        self.minio.s3.put_object(**name, Body=b"data", ServerSideEncryption="aws:kms", SSEKMSKeyId="first")
        code, said = self.import_with("--bucket", "under-key")
        self.assertEqual(0, code, said)
        iam = COFFER.client("iam")
        iam.create_user(UserName="of-minio")
        iam.put_user_policy(UserName="of-minio", PolicyName="p",
                            PolicyDocument=stores.policy({"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}))
        key = iam.create_access_key(UserName="of-minio")["AccessKey"]
        got = stores.Store(COFFER.url, keys=Credentials(key["AccessKeyId"], key["SecretAccessKey"])).s3.get_object(**name)
        own = COFFER.client("kms").describe_key(KeyId="alias/first")["KeyMetadata"]["Arn"]
        self.assertEqual((b"data", own), (got["Body"].read(), got["SSEKMSKeyId"]))

    def test_each_standard_header_reaches_each_site(self) -> None:
        """A few random histories do not send every header to every kind of store."""
        objects = {f"k{number}": {"ContentType": "a/b"} | headers for number, headers in enumerate(HEADERS)}
        sites = {COFFER.bucket(f"headers-{number}"): self.destinations[number] for number in (0, 2)}
        for bucket, (store, site) in sites.items():
            stores.replicate(bucket, site, [stores.rule(store.bucket(bucket))])
            for key, headers in objects.items():
                COFFER.s3.put_object(Bucket=bucket, Key=key, Body=b"x", **headers)
        for bucket, (store, _) in sites.items():
            status = stores.settled(bucket)
            self.assertEqual(read(COFFER, bucket, objects), read(store, bucket, objects), status)

    def test_checks_object_to_each_kind_of_difference(self):
        source, target = COFFER.bucket("sabotaged", locked=True), self.minio.bucket("sabotaged", locked=True)
        sound = {"Body": b"x", "ContentType": "a/b", "ServerSideEncryption": "AES256", "ChecksumAlgorithm": "CRC32"}
        damages = {"content": {"Body": b"y"}, "metadata": {"Metadata": {"a": "b"}}, "tags": {"Tagging": "a=b"},
                   "hold": {"ObjectLockLegalHoldStatus": "ON"}, "missing": {"Key": "extra"}, "sound": {}}
        stores.replicate(source, self.destinations[0][1], [stores.rule(self.minio.bucket("sabotaged-aside", locked=True))])
        for key, damage in damages.items():
            COFFER.s3.put_object(Bucket=source, Key=key, **sound)
            self.minio.s3.put_object(Bucket=target, **{"Key": key} | sound | damage)
        status = stores.settled(source)
        sides = read(COFFER, source, damages), read(self.minio, target, damages)
        replicas = checks.Replicas(True, True, True, collections.defaultdict(set))
        for objections in (checks.unreported_by_import(source, *sides, ""), replicas.objections(*sides, status)):
            self.assertEqual({*damages, "extra"} - {"sound"}, {line.split("'")[1] for line in objections})


if __name__ == "__main__":
    unittest.main()
