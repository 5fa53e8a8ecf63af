"""What the saved stores have from release 0.5.0 on, beside the content of stored_data.py: jobs, IAM and locks.

    stored_work.py fill             puts it into the store at AWS_ENDPOINT_URL
    stored_work.py check            fails unless the store has it all, and runs the job that waits for its confirmation
    stored_work.py check-restored   the same without the jobs, which a restore does not bring back
"""

import datetime
import hashlib
import json
import sys

import boto3
import jobs
from botocore.exceptions import ClientError
from jobs import ACCOUNT, CONTROL, IAM, S3

HOME, LOCKED = "work", "locked"
# These are kept in the index, as copies, and as shards.
SIZES = {"inline": 100, "copies": 40_000, "shards": 200_000}
UNTIL = datetime.datetime(2099, 1, 1, tzinfo=datetime.UTC)


def body(key):
    return hashlib.shake_128(key.encode()).digest(SIZES[key])


def tagging_job(name, **more):
    return CONTROL.create_job(
        AccountId=ACCOUNT,
        Priority=1,
        Description=name,
        RoleArn=jobs.role(),
        Report=jobs.report_to(HOME),
        Operation={"S3PutObjectTagging": {"TagSet": [{"Key": "by", "Value": name}]}},
        **jobs.manifest(HOME, [(HOME, key) for key in [*SIZES, "absent"]]),
        **more,
    )["JobId"]


def fill_reader():
    """The user may read one object through a group, and keeps its access key in the store."""
    allowed = jobs.document(jobs.statement("Allow", "s3:GetObject", f"{jobs.arn(HOME)}/inline"))
    policy = IAM.create_policy(PolicyName="inline-only", PolicyDocument=allowed)["Policy"]["Arn"]
    IAM.create_group(GroupName="readers")
    IAM.attach_group_policy(GroupName="readers", PolicyArn=policy)
    IAM.create_user(UserName="reader")
    IAM.add_user_to_group(GroupName="readers", UserName="reader")
    key = IAM.create_access_key(UserName="reader")["AccessKey"]
    keys = {"aws_access_key_id": key["AccessKeyId"], "aws_secret_access_key": key["SecretAccessKey"]}
    S3.put_object(Bucket=HOME, Key="reader", Body=json.dumps(keys))


def fill():
    S3.create_bucket(Bucket=HOME)
    for key in SIZES:
        S3.put_object(Bucket=HOME, Key=key, Body=body(key))
    S3.create_bucket(Bucket=LOCKED, ObjectLockEnabledForBucket=True)
    S3.put_object(Bucket=LOCKED, Key="retained", Body=b"", ObjectLockMode="COMPLIANCE", ObjectLockRetainUntilDate=UNTIL)
    S3.put_object(Bucket=LOCKED, Key="held", Body=b"", ObjectLockLegalHoldStatus="ON")
    fill_reader()
    jobs.wait(tagging_job("ended"))
    jobs.wait(tagging_job("waiting", ConfirmationRequired=True), lambda found: found["Status"] == "Suspended")


def refusal(call, **parameters):
    try:
        call(**parameters)
    except ClientError as refused:
        return refused.response["Error"]["Code"]
    return None


def check_job(job, name):
    found = jobs.wait(job)
    assert (found["Status"], jobs.counts(found)) == ("Complete", (4, 3, 1)), found
    assert sorted(row[1] for row in jobs.report(HOME, job)) == sorted([*SIZES, "absent"])
    for key in SIZES:
        assert S3.get_object_tagging(Bucket=HOME, Key=key)["TagSet"] == [{"Key": "by", "Value": name}], key


def check_restored():
    for key in SIZES:
        assert jobs.read(HOME, key) == body(key), key
    versions = S3.list_object_versions(Bucket=LOCKED)["Versions"]
    refusals = [refusal(S3.delete_object, Bucket=LOCKED, Key=one["Key"], VersionId=one["VersionId"]) for one in versions]
    assert refusals == ["AccessDenied"] * 2, refusals

    reader = boto3.client("s3", **json.loads(jobs.read(HOME, "reader")))
    assert [refusal(reader.get_object, Bucket=HOME, Key=key) for key in ("inline", "copies")] == [None, "AccessDenied"]


def check():
    check_restored()
    by_name = {job["Description"]: job["JobId"] for job in CONTROL.list_jobs(AccountId=ACCOUNT)["Jobs"]}
    check_job(by_name["ended"], "ended")
    CONTROL.update_job_status(AccountId=ACCOUNT, JobId=by_name["waiting"], RequestedJobStatus="Ready")
    check_job(by_name["waiting"], "waiting")


{"fill": fill, "check": check, "check-restored": check_restored}[sys.argv[1]]()
