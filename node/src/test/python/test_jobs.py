"""Batch jobs by boto3 and the AWS CLI. The class Recorded states what AWS was seen to do."""

import base64
import csv
import datetime
import functools
import gzip
import hashlib
import io
import json
import os
import pathlib
import re
import subprocess
import unittest
import urllib.parse
from typing import Any

import boto3
import jobs
from botocore.exceptions import ClientError
from jobs import ACCOUNT, CONTROL, ENDPOINT, IAM, S3, TAGGING, arn, counts, describe, statement, wait

KMS = boto3.client("kms")
HOME = jobs.bucket()
ROLE = jobs.role()
LATER = datetime.datetime(2090, 1, 1, tzinfo=datetime.UTC)


def request(source, operation=TAGGING, **more):
    return {"AccountId": ACCOUNT, "Operation": operation, "Priority": 10, "RoleArn": ROLE, "Report": jobs.report_to(HOME), **source, **more}


def create(source, operation=TAGGING, **more):
    return CONTROL.create_job(**request(source, operation, **more))["JobId"]


def run(source, operation=TAGGING, **more):
    return wait(create(source, operation, **more))


def of(bucket, *keys):
    return jobs.manifest(HOME, [(bucket, key) for key in keys])


@functools.cache
def one_object():
    return of(jobs.bucket(["a"]), "a")


def suspended(source=None, operation=TAGGING, **more):
    job = create(source or one_object(), operation, ConfirmationRequired=True, **more)
    wait(job, lambda found: found["Status"] == "Suspended")
    return {"AccountId": ACCOUNT, "JobId": job}


def copy_to(bucket, **more):
    return {"S3PutObjectCopy": {"TargetResource": arn(bucket), **more}}


def reencrypt(**arguments: str) -> dict[str, Any]:
    return {"LambdaInvoke": {"FunctionArn": "coffer-reencrypt", **({"UserArguments": arguments} if arguments else {})}}


def error(call, **named):
    try:
        call(**named)
    except ClientError as refused:
        return refused.response["Error"]["Code"], refused.response["Error"]["Message"]
    return None, None


def tags(bucket, key):
    return S3.get_object_tagging(Bucket=bucket, Key=key)["TagSet"]


def rows(found):
    return jobs.report(HOME, found["JobId"])


def failure(found):
    assert found["Status"] == "Failed", found
    return "{FailureCode}: {FailureReason}".format(**found["FailureReasons"][0])


def new_key():
    return KMS.create_key()["KeyMetadata"]["Arn"]


def directory_bucket():
    bucket = jobs.name("jobs") + "--zone1-az1--x-s3"
    S3.create_bucket(Bucket=bucket, CreateBucketConfiguration={
        "Location": {"Type": "AvailabilityZone", "Name": "zone1-az1"},
        "Bucket": {"DataRedundancy": "SingleAvailabilityZone", "Type": "Directory"}})
    return bucket


def user(*statements):
    name = jobs.name("user")
    IAM.create_user(UserName=name)
    IAM.put_user_policy(UserName=name, PolicyName="only", PolicyDocument=jobs.document(*statements))
    key = IAM.create_access_key(UserName=name)["AccessKey"]
    return jobs.control(aws_access_key_id=key["AccessKeyId"], aws_secret_access_key=key["SecretAccessKey"])


def events(name, **wanted):
    found = boto3.client("cloudtrail").lookup_events(LookupAttributes=[{"AttributeKey": "EventName", "AttributeValue": name}])
    records = (json.loads(event["CloudTrailEvent"]) for event in found["Events"])
    return [record for record in records if all(text in json.dumps(record[member]) for member, text in wanted.items())]


class Recorded(unittest.TestCase):
    def test_job_tags_its_objects(self):
        bucket = jobs.bucket(["obj/a"])
        narrow = jobs.role(statement("Allow", ["s3:GetObject", "s3:PutObject", "s3:PutObjectTagging"]))
        found = run(of(bucket, "obj/a"), RoleArn=narrow)
        self.assertEqual(("Complete", (1, 1, 0)), (found["Status"], counts(found)))
        self.assertEqual([{"Key": "by", "Value": "job"}], tags(bucket, "obj/a"))

    def test_failed_task_is_reported_with_the_status_before_the_code(self):
        bucket = jobs.bucket(["one", "two"])
        found = run(of(bucket, "one", "two", "absent"))
        self.assertEqual(("Complete", (3, 2, 1)), (found["Status"], counts(found)))
        self.assertEqual([[bucket, "absent", "", "failed", "404", "NoSuchKey"], [bucket, "one", "", "succeeded", "200", ""],
                          [bucket, "two", "", "succeeded", "200", ""]], sorted(row[:6] for row in rows(found)))
        self.assertTrue(all(row[6] for row in rows(found)))
        self.assertEqual("404", error(S3.head_object, Bucket=bucket, Key="absent")[0])

    def test_unknown_job(self):
        for call, more in ((CONTROL.describe_job, {}), (CONTROL.get_job_tagging, {}), (CONTROL.update_job_priority, {"Priority": 1}),
                           (CONTROL.update_job_status, {"RequestedJobStatus": "Cancelled"})):
            self.assertEqual(("InvalidRequest", "Job not found"),
                             error(call, AccountId=ACCOUNT, JobId="00000000-0000-4000-8000-000000000000", **more))

    def test_priority_and_cancellation_of_a_suspended_job(self):
        job = suspended()
        self.assertEqual(42, CONTROL.update_job_priority(**job, Priority=42)["Priority"])
        found = describe(job["JobId"])
        self.assertEqual((42, "Suspended"), (found["Priority"], found["Status"]))
        self.assertIn((job["JobId"], 42), [(one["JobId"], one["Priority"]) for one in CONTROL.list_jobs(AccountId=ACCOUNT)["Jobs"]])
        self.assertEqual("Cancelled", CONTROL.update_job_status(**job, RequestedJobStatus="Cancelled", StatusUpdateReason="no")["Status"])
        self.assertEqual(("InvalidRequest", "Requested job status forbidden"),
                         error(CONTROL.update_job_status, **job, RequestedJobStatus="Ready"))
        found = describe(job["JobId"])
        self.assertEqual(("Cancelled", "no"), (found["Status"], found["StatusUpdateReason"]))

    def test_tags_of_a_job_are_replaced_and_change_nothing_else(self):
        first, second = [{"Key": "phase", "Value": "one"}, {"Key": "a", "Value": ""}], [{"Key": "phase", "Value": "two"}]
        job = suspended(Tags=first, Description="tagged")
        before = describe(job["JobId"])
        self.assertEqual(first, CONTROL.get_job_tagging(**job)["Tags"])
        CONTROL.put_job_tagging(**job, Tags=second)
        self.assertEqual(second, CONTROL.get_job_tagging(**job)["Tags"])
        CONTROL.delete_job_tagging(**job)
        self.assertEqual([], CONTROL.get_job_tagging(**job)["Tags"])
        self.assertEqual(before, describe(job["JobId"]))

    def test_copy_puts_a_slash_after_its_prefix_and_keeps_etags(self):
        source, target = jobs.bucket(["src/one", "src/two", "src/three"]), jobs.bucket()
        found = run(of(source, "src/one", "src/two"), copy_to(target, TargetKeyPrefix="copied"))
        self.assertEqual(("Complete", (2, 2, 0)), (found["Status"], counts(found)))
        self.assertEqual({f"copied/{key}": S3.head_object(Bucket=source, Key=key)["ETag"] for key in ("src/one", "src/two")},
                         {entry["Key"]: entry["ETag"] for entry in S3.list_objects_v2(Bucket=target)["Contents"]})
        self.assertEqual(b"src/one", jobs.read(target, "copied/src/one"))
        self.assertEqual([(source, "src/one", "200"), (source, "src/two", "200")], [(row[0], row[1], row[4]) for row in rows(found)])

    def test_generated_manifest_is_filtered_and_saved(self):
        source = jobs.bucket(["inc/first", "inc/second", "skip/third"])
        output = {"Bucket": arn(HOME), "ExpectedManifestBucketOwner": ACCOUNT, "ManifestPrefix": "generated",
                  "ManifestFormat": "S3InventoryReport_CSV_20211130"}
        generator = jobs.generated(source, ExpectedBucketOwner=ACCOUNT, EnableManifestOutput=True, ManifestOutputLocation=output,
                                   Filter={"KeyNameConstraint": {"MatchAnyPrefix": ["inc/"]}})
        found = run(generator)
        self.assertEqual(("Complete", (2, 2, 0)), (found["Status"], counts(found)))
        self.assertEqual([1, 1, 0], [len(tags(source, key)) for key in ("inc/first", "inc/second", "skip/third")])
        key = found["GeneratedManifestDescriptor"]["Location"]["ObjectArn"].partition("/")[2]
        self.assertRegex(key, f"^generated/.*{found['JobId']}.*manifest.json$")
        saved = json.loads(jobs.read(HOME, key))
        self.assertEqual(("CSV", source, arn(HOME)), (saved["fileFormat"], saved["sourceBucket"], saved["destinationBucket"]))
        text = "".join(gzip.decompress(jobs.read(HOME, file["key"])).decode() for file in saved["files"])
        listed = [row[:2] for row in csv.reader(io.StringIO(text))]
        self.assertEqual([[source, "inc/first"], [source, "inc/second"]], listed)
        self.assertRegex(failure(run(generator, RoleArn=jobs.role(statement("Allow", ["s3:PutObject*", "s3:List*"])))),
                         "AccessDenied.*s3:PutInventoryConfiguration")


class Api(unittest.TestCase):
    def test_describe_returns_the_request(self):
        asked = request(one_object(), copy_to(HOME, NewObjectMetadata={"UserMetadata": {"a": "<b>"}, "HttpExpiresDate": LATER}),
                        Description="ключ & <b>", ConfirmationRequired=True)
        job = CONTROL.create_job(**asked)["JobId"]
        found = describe(job)
        self.assertEqual(asked, {"AccountId": ACCOUNT} | {member: found[member] for member in asked if member in found})
        self.assertEqual(f"arn:aws:s3:us-east-1:{ACCOUNT}:job/{job}", found["JobArn"])

    def test_confirmation_starts_the_tasks(self):
        bucket = jobs.bucket(["a"])
        job = suspended(of(bucket, "a"))
        self.assertEqual(((1, 0, 0), []), (counts(describe(job["JobId"])), tags(bucket, "a")))
        CONTROL.update_job_status(**job, RequestedJobStatus="Ready")
        self.assertEqual((1, 1, 0), counts(wait(job["JobId"])))

    def test_token_names_one_job_also_after_its_end(self):
        job = run(one_object(), ClientRequestToken="once")["JobId"]
        self.assertEqual(job, create(one_object(), ClientRequestToken="once"))
        self.assertEqual("IdempotencyException", error(create, source=one_object(), ClientRequestToken="once", Priority=11)[0])

    def test_listing_is_paged_newest_first_and_filtered(self):
        made = [suspended()["JobId"] for _ in range(3)]
        first = CONTROL.list_jobs(AccountId=ACCOUNT, JobStatuses=["Suspended", "Paused"], MaxResults=2)
        second = CONTROL.list_jobs(AccountId=ACCOUNT, JobStatuses=["Suspended"], MaxResults=1, NextToken=first["NextToken"])
        self.assertEqual(made[::-1], [job["JobId"] for job in first["Jobs"] + second["Jobs"]])
        self.assertEqual([], CONTROL.list_jobs(AccountId=ACCOUNT, JobStatuses=["Pausing"])["Jobs"])
        self.assertEqual("InvalidNextTokenException", error(CONTROL.list_jobs, AccountId=ACCOUNT, NextToken="x")[0])

    def test_refusals_name_their_cause(self):
        directory = "a--zone1-az1--x-s3"
        for cause, more in {
            "NotImplemented.*LambdaInvoke": {"operation": {"LambdaInvoke": {"FunctionArn": "f"}}},
            "InvalidRequest.*UserArguments": {"operation": reencrypt(KeyId="a")},
            "InvalidRequest.*ARN of a KMS key": {"operation": reencrypt(KMSKeyArn="alias/a")},
            "NotImplemented.*S3ReplicateObject": {"operation": {"S3ReplicateObject": {}}},
            "NotImplemented.*GLACIER": {"operation": copy_to(HOME, StorageClass="GLACIER")},
            "InvalidRequest.*NewObjectTagging": {"operation": copy_to(directory, NewObjectTagging=[{"Key": "a", "Value": "b"}])},
            "InvalidRequest.*BucketKeyEnabled": {"operation": copy_to(directory, BucketKeyEnabled=True)},
            "InvalidRequest.*MetadataDirective":
                {"operation": copy_to(HOME, MetadataDirective="COPY", NewObjectMetadata={"ContentType": "a"})},
            "InvalidRequest.*KMSKeyArn":
                {"operation": {"S3UpdateObjectEncryption": {"ObjectEncryption": {"SSEKMS": {"KMSKeyArn": "alias/" * 5}}}}},
            "InvalidRequest.*future": {"operation": copy_to(HOME, ObjectLockMode="GOVERNANCE", ObjectLockRetainUntilDate="2001-01-01")},
            "InvalidRequest.*ManifestGenerator": jobs.generated(HOME),
            "InvalidRequest.*general purpose": {"Report": jobs.report_to(directory)},
            "InvalidRequest.*RoleArn": {"RoleArn": "arn:aws:iam::000000000000:user/a"},
            "TooManyTagsException": {"Tags": [{"Key": str(number), "Value": ""} for number in range(51)]},
        }.items():
            with self.subTest(cause):
                self.assertRegex(str(error(create, source=one_object(), **more)), cause)

    def test_empty_list_does_not_select_the_whole_bucket(self):
        filters = {name: {"KeyNameConstraint": {name: []}} for name in ("MatchAnyPrefix", "MatchAnySuffix", "MatchAnySubstring")}
        filters |= {name: {name: []} for name in ("MatchAnyStorageClass", "ObjectReplicationStatuses")}
        for name, empty in filters.items():
            self.assertRegex(str(error(create, source=jobs.generated(HOME, Filter=empty))), f"InvalidRequest.*{name} is empty")

    def test_account_has_a_limit_of_unfinished_jobs(self):
        waiting = ["New", "Preparing", "Suspended"]
        refusals = [error(create, source=one_object(), ConfirmationRequired=True)[0] for _ in range(101)]
        self.assertEqual("TooManyRequestsException", refusals[-1])
        unfinished = CONTROL.list_jobs(AccountId=ACCOUNT, JobStatuses=waiting)["Jobs"]
        self.assertEqual(100, len(unfinished))
        for job in unfinished:
            CONTROL.update_job_status(AccountId=ACCOUNT, JobId=job["JobId"], RequestedJobStatus="Cancelled")
        self.assertEqual("Complete", run(one_object())["Status"])

    def test_cli(self):
        def aws(*words):
            command = ["aws", "s3control", *words, "--account-id", ACCOUNT]
            return json.loads(subprocess.check_output(command, env=os.environ | {"HTTP_PROXY": ENDPOINT}))

        job = aws("create-job", "--no-confirmation-required", "--cli-input-json", json.dumps(request(one_object())))["JobId"]
        wait(job)
        self.assertEqual("Complete", aws("describe-job", "--job-id", job)["Job"]["Status"])


class Permissions(unittest.TestCase):
    def test_creator_must_be_able_to_pass_the_role(self):
        creating = statement("Allow", "s3:CreateJob")
        self.assertRegex(str(error(user(creating).create_job, **request(one_object()))), "AccessDenied.*iam:PassRole")
        passing = statement("Allow", "iam:PassRole", ROLE, Condition={"StringEquals": {"iam:PassedToService": jobs.SERVICE}})
        allowed = user(creating, passing)
        allowed.create_job(**request(one_object()))
        self.assertRegex(str(error(allowed.create_job, **request(one_object(), Tags=[{"Key": "a", "Value": "b"}]))), "s3:PutJobTagging")

    def test_conditions_on_jobs(self):
        job = suspended(Tags=[{"Key": "team", "Value": "red"}])
        for condition, denied in (({"NumericGreaterThan": {"s3:RequestJobPriority": 99}}, True),
                                  ({"NumericGreaterThan": {"s3:ExistingJobPriority": 99}}, False),
                                  ({"StringEquals": {"s3:ExistingJobOperation": "S3PutObjectTagging"}}, True),
                                  ({"StringEquals": {"aws:ResourceTag/team": "red"}}, True)):
            caller = user(statement("Allow", "s3:*"), statement("Deny", "s3:UpdateJobPriority", Condition=condition))
            self.assertEqual("AccessDenied" if denied else None, error(caller.update_job_priority, **job, Priority=100)[0], condition)

    def test_accounts_are_kept_apart(self):
        job, other = suspended(), "111111111111"
        guest = jobs.control(aws_access_key_id="AKIDGUEST", aws_secret_access_key=os.environ["AWS_SECRET_ACCESS_KEY"])
        self.assertEqual("AccessDenied", error(guest.describe_job, **job)[0])
        self.assertEqual("Job not found", error(guest.describe_job, AccountId=other, JobId=job["JobId"])[1])
        self.assertEqual([], guest.list_jobs(AccountId=other)["Jobs"])
        self.assertEqual("AccessDenied", error(guest.create_job, **request(one_object(), AccountId=other))[0])

    def test_job_fails_before_any_task_if_it_cannot_finish(self):
        def without(action, resource="*"):
            return {"RoleArn": jobs.role(statement("Allow", "*"), statement("Deny", action, resource))}

        def report_under(key):
            home = jobs.bucket()
            S3.put_bucket_encryption(Bucket=home, ServerSideEncryptionConfiguration={
                "Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key}}]})
            return {"Report": jobs.report_to(home)}

        sealed, disabled = report_under(new_key()), new_key()
        KMS.disable_key(KeyId=disabled)
        self.assertEqual("Complete", run(one_object(), **sealed)["Status"])
        for cause, more in {
            "AccessDenied: Could not assume the IAM role": {"RoleArn": jobs.role(service="s3.amazonaws.com")},
            "AccessDenied: Reading .*s3:GetObject": without("s3:GetObject"),
            "AccessDenied: Writing .*s3:PutObject": without("s3:PutObject"),
            "AccessDenied: Writing .*/results/": without("s3:PutObject", arn(HOME) + "/*.csv"),
            "AccessDenied: Writing .*kms:GenerateDataKey": sealed | without("kms:GenerateDataKey"),
            "KMS.DisabledException: Writing": report_under(disabled),
            "KeyTooLongError: Writing": {"Report": jobs.report_to(HOME) | {"Prefix": "é" * 480}},
            "NoSuchBucket.*TargetResource": {"operation": copy_to("absent-target")},
            "Object Lock": {"operation": {"S3PutObjectLegalHold": {"LegalHold": {"Status": "ON"}}}},
        }.items():
            with self.subTest(cause):
                found = run(one_object(), **more)
                self.assertRegex(failure(found), cause)
                self.assertEqual((0, 0), counts(found)[1:])

    def test_denials_hold_for_each_task(self):
        bucket, key = jobs.bucket(["open", "closed"]), new_key()
        S3.put_object(Bucket=bucket, Key="sealed", Body=b"secret", ServerSideEncryption="aws:kms", SSEKMSKeyId=key)
        limited = jobs.role(statement("Allow", "*"), statement("Deny", "s3:GetObject", arn(bucket) + "/closed"),
                            statement("Deny", "kms:Decrypt", key))
        found = run(of(bucket, "open", "closed", "sealed"), copy_to(bucket, TargetKeyPrefix="to"), RoleArn=limited,
                    Report=jobs.report_to(HOME, "FailedTasksOnly"))
        self.assertEqual([("closed", "403", "AccessDenied"), ("sealed", "403", "AccessDenied")],
                         [(row[1], row[4], row[5]) for row in rows(found)])
        self.assertEqual(["to/open"], [entry["Key"] for entry in S3.list_objects_v2(Bucket=bucket, Prefix="to")["Contents"]])

    def test_deleted_role_ends_its_job(self):
        passed = jobs.role()
        job = suspended(RoleArn=passed)
        IAM.delete_role_policy(RoleName=passed.partition("/")[2], PolicyName="only")
        IAM.delete_role(RoleName=passed.partition("/")[2])
        CONTROL.update_job_status(**job, RequestedJobStatus="Ready")
        self.assertRegex(failure(wait(job["JobId"])), "AccessDenied: Could not assume")

    def test_audit_log_has_the_creation(self):
        job = run(one_object())["JobId"]
        (record,) = events("CreateJob", responseElements=job)
        self.assertEqual((ROLE, "S3PutObjectTagging"), (record["requestParameters"]["roleArn"], record["requestParameters"]["operation"]))


class Reencryption(unittest.TestCase):
    @staticmethod
    def seen(place: dict[str, str]) -> dict[str, str]:
        """All that a client learns by reading a version."""
        answer = S3.get_object(**place, ChecksumMode="ENABLED")
        headers = answer["ResponseMetadata"]["HTTPHeaders"]
        kept = {name: value for name, value in headers.items() if name not in ("date", "x-amz-request-id", "x-amz-id-2")}
        return kept | {"content": hashlib.sha256(answer["Body"].read()).hexdigest()}

    def test_locked_and_older_versions_change_only_their_key(self) -> None:
        bucket, old, new = jobs.bucket(ObjectLockEnabledForBucket=True), new_key(), new_key()
        place, kms = {"Bucket": bucket, "Key": "a"}, {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": old}
        modes = [{}, kms, kms | {"BucketKeyEnabled": True}, kms | {"ServerSideEncryption": "aws:kms:dsse"}]
        lock = {"ObjectLockMode": "GOVERNANCE", "ObjectLockRetainUntilDate": LATER}
        written = [S3.put_object(**place, **mode, **lock, Body=os.urandom(size), Tagging="a=b")
                   for mode in modes for size in (0, 100, 100_000, 1_200_000)]
        upload = place | {"UploadId": S3.create_multipart_upload(**place, **kms)["UploadId"]}
        parts = [{"PartNumber": number, "ETag": S3.upload_part(**upload, PartNumber=number, Body=os.urandom(size))["ETag"]}
                 for number, size in ((1, 5 << 20), (3, 100_000))]
        written.append(S3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts}))
        S3.delete_object(**place)
        versions = [place | {"VersionId": one["VersionId"]} for one in written]
        before = [self.seen(version) for version in versions]

        self.assertEqual((17, 17, 0), counts(run(jobs.generated(bucket), reencrypt())))
        self.assertEqual(before, [self.seen(version) for version in versions])

        moved = run(jobs.generated(bucket), reencrypt(KMSKeyArn=new))
        self.assertEqual((17, 13, 4), counts(moved))
        self.assertEqual(4, sum("keeps its mode" in row[-1] for row in rows(moved)))
        KMS.disable_key(KeyId=old)
        self.assertEqual(json.loads(json.dumps(before).replace(old, new)), [self.seen(version) for version in versions])

    def test_version_in_compliance_mode_keeps_its_key(self) -> None:
        bucket, old, new = jobs.bucket(ObjectLockEnabledForBucket=True), new_key(), new_key()
        S3.put_object(Bucket=bucket, Key="a", Body=b"record", ServerSideEncryption="aws:kms", SSEKMSKeyId=old,
                      ObjectLockMode="COMPLIANCE", ObjectLockRetainUntilDate=LATER)
        self.assertEqual((1, 1, 0), counts(run(jobs.generated(bucket), reencrypt())))
        for move in reencrypt(KMSKeyArn=new), {"S3UpdateObjectEncryption": {"ObjectEncryption": {"SSEKMS": {"KMSKeyArn": new}}}}:
            refused = run(jobs.generated(bucket), move)
            self.assertEqual((1, 0, 1), counts(refused))
            self.assertIn("protected by S3 Object Lock", rows(refused)[0][-1])
        self.assertEqual(old, S3.head_object(Bucket=bucket, Key="a")["SSEKMSKeyId"])

    def test_directory_bucket_keeps_its_key(self) -> None:
        place, key = {"Bucket": directory_bucket(), "Key": "log"}, new_key()
        S3.put_bucket_encryption(Bucket=place["Bucket"], ServerSideEncryptionConfiguration={
            "Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key}}]})
        for part in range(40):
            S3.put_object(**place, Body=os.urandom(10), WriteOffsetBytes=10 * part)
        before, source = self.seen(place), jobs.generated(place["Bucket"])
        KMS.rotate_key_on_demand(KeyId=key)
        self.assertEqual((1, 1, 0), counts(run(source, reencrypt())))
        self.assertIn("keeps its KMS key", rows(run(source, reencrypt(KMSKeyArn=new_key())))[0][-1])
        self.assertEqual(before, self.seen(place))

    def test_sse_c_and_missing_objects_are_failed_tasks(self) -> None:
        bucket = jobs.bucket()
        S3.put_object(Bucket=bucket, Key="secret", SSECustomerAlgorithm="AES256", SSECustomerKey="k" * 32)
        self.assertRegex(str(rows(run(of(bucket, "secret", "missing"), reencrypt()))), "SSE-C.*NoSuchKey")

    def test_reencryption_obeys_each_denial(self) -> None:
        bucket, old = jobs.bucket(), new_key()
        S3.put_object(Bucket=bucket, Key="a", Body=b"a", ServerSideEncryption="aws:kms", SSEKMSKeyId=old)
        staying = dict.fromkeys(("s3:UpdateObjectEncryption", "s3:PutObject", "kms:Decrypt", "kms:GenerateDataKey"), reencrypt())
        for action, operation in (staying | {"kms:ReEncryptFrom": reencrypt(KMSKeyArn=new_key())}).items():
            with self.subTest(action):
                role = jobs.role(statement("Allow", "*"), statement("Deny", action, [old, arn(bucket) + "/a"]))
                self.assertIn(action, rows(run(of(bucket, "a"), operation, RoleArn=role))[0][-1])


class Operations(unittest.TestCase):
    def test_all_versions_leave_a_leaked_key(self):
        bucket, leaked, new = jobs.bucket(), new_key(), new_key()
        S3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
        versions = [S3.put_object(Bucket=bucket, Key="a b+ü", Body=body, ServerSideEncryption="aws:kms", SSEKMSKeyId=leaked)["VersionId"]
                    for body in (b"old", b"new")]
        S3.put_object(Bucket=bucket, Key="other", Body=b"")
        under_key = jobs.generated(bucket, Filter={"MatchAnyObjectEncryption": [{"SSEKMS": {"KmsKeyArn": leaked}}]})
        update = {"S3UpdateObjectEncryption": {"ObjectEncryption": {"SSEKMS": {"KMSKeyArn": new, "BucketKeyEnabled": True}}}}
        self.assertEqual((2, 2, 0), counts(run(under_key, update)))
        KMS.disable_key(KeyId=leaked)
        self.assertEqual([b"old", b"new"], [S3.get_object(Bucket=bucket, Key="a b+ü", VersionId=one)["Body"].read() for one in versions])
        self.assertRegex(failure(run(under_key, update)), "no keys matching")

    def test_role_of_the_manual_copies_tagged_objects_onto_themselves(self):
        manual = (pathlib.Path(__file__).parents[4] / "docs/operate/batch.md").read_text()
        (policy,) = re.findall(r" --policy-document '([^']+)'", manual)
        bucket, new = jobs.bucket(), new_key()
        S3.put_object(Bucket=bucket, Key="a", Tagging="a=b", ServerSideEncryption="aws:kms", SSEKMSKeyId=new_key())
        found = run(jobs.generated(bucket), copy_to(bucket, SSEAwsKmsKeyId=new), RoleArn=jobs.role(*json.loads(policy)["Statement"]))
        self.assertEqual(((1, 1, 0), [{"Key": "a", "Value": "b"}]), (counts(found), tags(bucket, "a")))

    def test_import_calls_kms_for_each_object(self):
        source, target, key = jobs.bucket(["a", "b", "c"]), directory_bucket(), new_key()
        S3.put_object_tagging(Bucket=source, Key="a", Tagging=TAGGING["S3PutObjectTagging"])
        S3.put_bucket_encryption(Bucket=target, ServerSideEncryptionConfiguration={
            "Rules": [{"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key}}]})
        into = run(jobs.generated(source), copy_to(target, NewObjectTagging=[]))
        self.assertEqual((3, 3, 0), counts(into))
        self.assertEqual(3, len(events("GenerateDataKey", userIdentity=into["JobId"])))
        out = run(of(target, "a", "b", "c"), copy_to(source, TargetKeyPrefix="back"))
        self.assertEqual(3, len(events("Decrypt", userIdentity=out["JobId"])))
        self.assertEqual(b"c", jobs.read(source, "back/c"))
        self.assertRegex(failure(run(of(target, "a"))), "only S3PutObjectCopy")

    def test_copy_with_new_properties(self):
        bucket, key, content = jobs.bucket(), new_key(), os.urandom(3 << 20)
        name = "a?versionId=b c+%41,ü"
        S3.put_object(Bucket=bucket, Key=name, Body=content, Metadata={"old": "1"}, Tagging="old=1")
        self.assertEqual((1, 1, 0), counts(run(of(bucket, name), copy_to(bucket))))
        run(of(bucket, name), copy_to(bucket, NewObjectMetadata={"SSEAlgorithm": "KMS"}, SSEAwsKmsKeyId=key))
        head = S3.head_object(Bucket=bucket, Key=name)
        self.assertEqual((key, {"old": "1"}, 1), (head["SSEKMSKeyId"], head["Metadata"], len(tags(bucket, name))))
        found = run(of(bucket, name), copy_to(bucket, NewObjectMetadata={"ContentType": "a/b", "UserMetadata": {"New": "2"}},
                                              NewObjectTagging=[], StorageClass="STANDARD_IA", ChecksumAlgorithm="SHA256"))
        self.assertEqual(name, urllib.parse.unquote(rows(found)[0][1]))
        copy = S3.get_object(Bucket=bucket, Key=name, ChecksumMode="ENABLED")
        self.assertEqual(("a/b", {"new": "2"}, "STANDARD_IA", []),
                         (copy["ContentType"], copy["Metadata"], copy["StorageClass"], tags(bucket, name)))
        self.assertTrue(copy["Body"].read() == content and "ChecksumSHA256" in copy)

    def test_tags_are_deleted(self):
        bucket = jobs.bucket()
        S3.put_object(Bucket=bucket, Key="a", Tagging="a=b")
        run(of(bucket, "a"), {"S3DeleteObjectTagging": {}})
        self.assertEqual([], tags(bucket, "a"))

    def test_locks(self):
        bucket = jobs.bucket(["a"], ObjectLockEnabledForBucket=True)
        hold = {"S3PutObjectLegalHold": {"LegalHold": {"Status": "ON"}}}
        denied = jobs.role(statement("Allow", "*"), statement("Deny", "s3:PutObjectLegalHold"))
        self.assertEqual((1, 0, 1), counts(run(of(bucket, "a"), hold, RoleArn=denied)))
        run(of(bucket, "a"), hold)
        run(of(bucket, "a"), {"S3PutObjectRetention": {"Retention": {"Mode": "GOVERNANCE", "RetainUntilDate": LATER}}})
        head = S3.head_object(Bucket=bucket, Key="a")
        self.assertEqual(("ON", LATER), (head["ObjectLockLegalHoldStatus"], head["ObjectLockRetainUntilDate"]))
        self.assertEqual((1, 0, 1), counts(run(of(bucket, "a"), {"S3PutObjectRetention": {"Retention": {}}})))
        bypassing = {"S3PutObjectRetention": {"Retention": {}, "BypassGovernanceRetention": True}}
        self.assertEqual((1, 1, 0), counts(run(of(bucket, "a"), bypassing)))

    def test_checksums(self):
        bucket, parts = jobs.bucket(["small"]), [os.urandom(5 << 20), b"end"]
        upload = {"Bucket": bucket, "Key": "parts", "UploadId": S3.create_multipart_upload(Bucket=bucket, Key="parts")["UploadId"]}
        S3.complete_multipart_upload(**upload, MultipartUpload={"Parts": [
            {"PartNumber": number, "ETag": S3.upload_part(**upload, PartNumber=number, Body=part)["ETag"]}
            for number, part in enumerate(parts, 1)]})

        def computed(kind):
            found = run(of(bucket, "small", "parts"), {"S3ComputeObjectChecksum": {"ChecksumAlgorithm": "SHA256", "ChecksumType": kind}})
            return {row[1]: json.loads(row[6])["checksum_base64"] if row[3] == "succeeded" else row[5] for row in rows(found)}

        def sha256(content):
            return base64.b64encode(hashlib.sha256(content).digest()).decode()

        self.assertEqual({"small": sha256(b"small"), "parts": sha256(b"".join(parts))}, computed("FULL_OBJECT"))
        self.assertEqual({"small": "InvalidRequest", "parts": sha256(b"".join(hashlib.sha256(part).digest() for part in parts)) + "-2"},
                         computed("COMPOSITE"))


if __name__ == "__main__":
    unittest.main()
