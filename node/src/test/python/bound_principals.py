"""Every kind of resource policy and grant means the user that it was written for.

    bound_principals.py reuse   lets the names below have had an earlier holder
    bound_principals.py fill    names three users in one of each kind, at AWS_ENDPOINT_URL
    bound_principals.py judge   re-creates, renames and creates them, and fails on a wrong answer

Credentials and region come from the environment.

src/test/resources/data-principals-3bcc319.tar.gz is the data folder of an unchanged build of commit
3bcc319 after `fill`, which then named the third user without creating it.
"""

import json
import sys

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError

ACCOUNT = "000000000000"
ZONE = "zone1-az1"
BUCKET, POINTED, DENIED = "bound-bucket", "bound-pointed", "bound-denied"
DIRECTORY = f"bound--{ZONE}--x-s3"
POINT, ROLE = "bound-point", "bound-role"
KEY, GRANTED = "alias/bound-policy", "alias/bound-grant"
AGAIN, RENAMED, LATER = "bound-again", "bound-renamed", "bound-later"
KINDS = {"bucket", "directory bucket", "access point", "key", "grant", "role"}


def client(service, key=None):
    """S3 Control is called without the account in the host name, which would need DNS."""
    signer = {}
    if key:
        signer = {"aws_access_key_id": key["AccessKeyId"], "aws_secret_access_key": key["SecretAccessKey"]}
    config = Config(retries={"total_max_attempts": 1}, s3={"addressing_style": "path"})
    made = boto3.client(service, config=config, **signer)

    def without_account(request, **_):
        request.url = request.url.replace(f"//{ACCOUNT}.", "//")

    made.meta.events.register("before-sign.s3-control", without_account)
    return made


IAM, S3, KMS, CONTROL = (client(service) for service in ("iam", "s3", "kms", "s3control"))


def arn(user):
    return f"arn:aws:iam::{ACCOUNT}:user/{user}"


def document(*statements):
    return json.dumps({"Version": "2012-10-17", "Statement": list(statements)})


def allow(principals, action, **more):
    return {"Effect": "Allow", "Principal": {"AWS": principals}, "Action": action, **more}


def key_id(alias):
    return KMS.describe_key(KeyId=alias)["KeyMetadata"]["KeyId"]


def key_policy(principals):
    return document(allow(principals, "kms:DescribeKey", Resource="*"), allow(ACCOUNT, "kms:*", Resource="*"))


def name_in_buckets(principals):
    for bucket, action, resource in (
        (BUCKET, "s3:GetObject", f"arn:aws:s3:::{BUCKET}/*"),
        (DIRECTORY, "s3express:CreateSession", "*"),
    ):
        S3.put_bucket_policy(Bucket=bucket, Policy=document(allow(principals, action, Resource=resource)))
    objects = f"arn:aws:s3:us-east-1:{ACCOUNT}:accesspoint/{POINT}/object/*"
    CONTROL.put_access_point_policy(
        AccountId=ACCOUNT, Name=POINT, Policy=document(allow(principals, "s3:GetObject", Resource=objects)))


def grant(principal):
    KMS.create_grant(KeyId=key_id(GRANTED), GranteePrincipal=principal, Operations=["DescribeKey"])


def reuse():
    for user in (AGAIN, RENAMED, LATER):
        IAM.create_user(UserName=user)
        IAM.delete_user(UserName=user)


def fill():
    principals = [arn(user) for user in (AGAIN, RENAMED, LATER)]
    for user in (AGAIN, RENAMED, LATER):
        IAM.create_user(UserName=user)
    for bucket in (BUCKET, POINTED, DENIED):
        S3.create_bucket(Bucket=bucket)
    S3.create_bucket(Bucket=DIRECTORY, CreateBucketConfiguration={
        "Location": {"Type": "AvailabilityZone", "Name": ZONE},
        "Bucket": {"DataRedundancy": "SingleAvailabilityZone", "Type": "Directory"}})
    for bucket in (BUCKET, POINTED, DENIED, DIRECTORY):
        S3.put_object(Bucket=bucket, Key="k", Body=b"x")
    CONTROL.create_access_point(AccountId=ACCOUNT, Name=POINT, Bucket=POINTED)
    delegation = {"StringEquals": {"s3:DataAccessPointAccount": ACCOUNT}}
    S3.put_bucket_policy(Bucket=POINTED, Policy=document(
        allow("*", "s3:GetObject", Resource=f"arn:aws:s3:::{POINTED}/*", Condition=delegation)))
    name_in_buckets(principals)
    objects = f"arn:aws:s3:::{DENIED}/*"
    IAM.put_user_policy(UserName=RENAMED, PolicyName="read", PolicyDocument=document(
        {"Effect": "Allow", "Action": "s3:GetObject", "Resource": objects}))
    S3.put_bucket_policy(Bucket=DENIED, Policy=document(
        {**allow(arn(RENAMED), "s3:GetObject", Resource=objects), "Effect": "Deny"}))
    for alias, policy in ((KEY, {"Policy": key_policy(principals)}), (GRANTED, {})):
        KMS.create_alias(AliasName=alias, TargetKeyId=KMS.create_key(**policy)["KeyMetadata"]["KeyId"])
    for principal in principals:
        grant(principal)
    IAM.create_role(RoleName=ROLE, AssumeRolePolicyDocument=document(allow(principals, "sts:AssumeRole")))


def allowed(call, **parameters):
    try:
        call(**parameters)
        return True
    except ClientError as refused:
        assert refused.response["Error"]["Code"].startswith("AccessDenied"), refused
        return False


class User:
    """A user with an access key. Its client keeps the session of the directory bucket."""

    def __init__(self, name):
        self.name = name
        self.key = IAM.create_access_key(UserName=name)["AccessKey"]
        self.s3, self.kms, self.sts = (client(service, self.key) for service in ("s3", "kms", "sts"))

    def reads(self, bucket):
        return allowed(self.s3.get_object, Bucket=bucket, Key="k")

    def reaches(self):
        role = f"arn:aws:iam::{ACCOUNT}:role/{ROLE}"
        answers = {
            "bucket": self.reads(BUCKET),
            "directory bucket": self.reads(DIRECTORY),
            "access point": self.reads(CONTROL.get_access_point(AccountId=ACCOUNT, Name=POINT)["Alias"]),
            "key": allowed(self.kms.describe_key, KeyId=KEY),
            "grant": allowed(self.kms.describe_key, KeyId=GRANTED),
            "role": allowed(self.sts.assume_role, RoleArn=role, RoleSessionName="one"),
        }
        return {kind for kind, answer in answers.items() if answer}

    def recreated(self):
        IAM.delete_access_key(UserName=self.name, AccessKeyId=self.key["AccessKeyId"])
        IAM.delete_user(UserName=self.name)
        IAM.create_user(UserName=self.name)
        return User(self.name)


def shown():
    """The principals of each policy, as it is read back."""
    policies = [json.loads(text) for text in (
        S3.get_bucket_policy(Bucket=BUCKET)["Policy"],
        S3.get_bucket_policy(Bucket=DIRECTORY)["Policy"],
        CONTROL.get_access_point_policy(AccountId=ACCOUNT, Name=POINT)["Policy"],
        KMS.get_key_policy(KeyId=key_id(KEY))["Policy"])]
    policies.append(IAM.get_role(RoleName=ROLE)["Role"]["AssumeRolePolicyDocument"])
    return [policy["Statement"][0]["Principal"]["AWS"] for policy in policies]


def same(right, seen, what):
    assert right == seen, f"{what}: {seen}, not {right}"


def judge():
    first, renamed = User(AGAIN), User(RENAMED)
    first_id = IAM.get_user(UserName=AGAIN)["User"]["UserId"]
    same(KINDS, first.reaches(), "the first user")
    same(KINDS, renamed.reaches(), "a user before its renaming")
    same([[arn(AGAIN), arn(RENAMED), arn(LATER)]] * 5, shown(), "the policies as they were written")

    second = first.recreated()
    same(set(), second.reaches(), "a new user of an old name")
    IAM.update_user(UserName=RENAMED, NewUserName="bound-new")
    same(KINDS, renamed.reaches(), "a renamed user")
    same(False, renamed.reads(DENIED), "a renamed user under a Deny")
    if LATER not in [user["UserName"] for user in IAM.list_users()["Users"]]:
        IAM.create_user(UserName=LATER)
    same(KINDS, User(LATER).reaches(), "a user that has not changed, or is younger than the saved policies")
    now = [first_id, arn("bound-new"), arn(LATER)]
    same([now] * 5, shown(), "the policies afterwards")
    grants = KMS.list_grants(KeyId=key_id(GRANTED))["Grants"]
    same(sorted(now), sorted(one["GranteePrincipal"] for one in grants), "the grants")

    principals = [arn("bound-new"), arn(AGAIN)]
    name_in_buckets(principals)
    KMS.put_key_policy(KeyId=key_id(KEY), Policy=key_policy(principals))
    IAM.update_assume_role_policy(RoleName=ROLE, PolicyDocument=document(allow(principals, "sts:AssumeRole")))
    grant(arn(AGAIN))
    same(KINDS, second.reaches(), "the new user, once it is named")
    same([principals] * 5, shown(), "the policies that name it")
    same(False, first.reads(DIRECTORY), "a session of the deleted user")


if __name__ == "__main__":
    for step in sys.argv[1:]:
        {"reuse": reuse, "fill": fill, "judge": judge}[step]()
