"""Probes of the limits of batch jobs and their manifests."""

import functools
import time

from effects.requests import Reply, allow, document
from model_walk.api import ACCOUNT, iam, s3, s3control
from model_walk.walk import fresh

from .inputs import filled, nested, plain_bucket, tags, with_body

JOB = ("<CreateJobRequest><ConfirmationRequired>true</ConfirmationRequired><Operation><S3DeleteObjectTagging/></Operation>"
       "<Report><Enabled>false</Enabled></Report><ClientRequestToken>{}</ClientRequestToken><Priority>1</Priority>"
       f"<RoleArn>arn:aws:iam::{ACCOUNT}:role/absent</RoleArn><ManifestGenerator><S3JobManifestGenerator>"
       "<SourceBucket>arn:aws:s3:::{}</SourceBucket><EnableManifestOutput>false</EnableManifestOutput>"
       "</S3JobManifestGenerator></ManifestGenerator>")


def job(content):
    return with_body(s3control, "CreateJob", content, AccountId=ACCOUNT)


def job_bytes(size):
    return job(filled(size, JOB.format(fresh(), plain_bucket()), lambda _: "<!---->", "</CreateJobRequest>"))


def job_tags(count):
    members = "".join("<member><Key>{Key}</Key><Value>{Value}</Value></member>".format(**tag) for tag in tags(count))
    return job(f"{JOB.format(fresh(), plain_bucket())}<Tags>{members}</Tags></CreateJobRequest>")


@functools.cache
def role():
    trusted = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "batchoperations.s3.amazonaws.com"}}
    created = iam("CreateRole", RoleName=fresh(), AssumeRolePolicyDocument=document(trusted))["Role"]
    iam("PutRolePolicy", RoleName=created["RoleName"], PolicyName="only", PolicyDocument=document(allow("s3:*")))
    return created["Arn"]


def manifest(content):
    """What it returns runs a job until its manifest has been read, and answers with the reasons of a failure."""
    key = fresh()
    etag = s3("PutObject", Bucket=plain_bucket(), Key=key, Body=content.encode())["ETag"].strip('"')
    listed = {"Spec": {"Format": "S3InventoryReport_CSV_20161130"},
              "Location": {"ObjectArn": f"arn:aws:s3:::{plain_bucket()}/{key}", "ETag": etag}}
    members = {"AccountId": ACCOUNT, "ConfirmationRequired": False, "Operation": {"S3DeleteObjectTagging": {}},
               "Report": {"Enabled": False}, "Manifest": listed, "Priority": 1, "RoleArn": role()}

    def run():
        created = s3control("CreateJob", **members, ClientRequestToken=f"{key}-{time.time_ns()}")["JobId"]
        deadline = time.monotonic() + 150
        while (found := s3control("DescribeJob", AccountId=ACCOUNT, JobId=created)["Job"])["Status"] in ("New", "Preparing", "Failing"):
            assert time.monotonic() < deadline, found
            time.sleep(0.05)
        return Reply(400 if found["Status"] == "Failed" else 200, "", str(found.get("FailureReasons")))
    return run


def report():
    return f'{{"fileFormat":"CSV","destinationBucket":"arn:aws:s3:::{plain_bucket()}","fileSchema":"Bucket, Key",'


def manifest_bytes(size):
    return manifest(filled(size, report() + '"files":[{"key":"absent"}],"other":[', lambda _: "{}," * 1000, "{}]}"))


def manifest_files(count):
    return manifest(report() + '"files":[' + ",".join(['{"key":"absent"}'] * count) + "]}")


def manifest_depth(depth):
    return manifest(report() + '"files":[{"key":"absent"}],' + nested(depth)[1:])
