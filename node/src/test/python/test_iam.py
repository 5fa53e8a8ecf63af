"""IAM and STS by boto3, as tools such as Terraform use them."""

import base64
import datetime
import hashlib
import http.server
import json
import math
import os
import threading
import time
import unittest
import urllib.request

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
assert ENDPOINT.startswith("http://127.0.0.1:"), ENDPOINT
ACCOUNT = "000000000000"
CONFIG = Config(retries={"max_attempts": 1}, s3={"addressing_style": "path"})


def policy(action, resource="*", effect="Allow", **more):
    statement = {"Effect": effect, "Action": action, "Resource": resource, **more}
    return json.dumps({"Version": "2012-10-17", "Statement": [statement]})


def trust(principal, action="sts:AssumeRole", **more):
    statement = {"Effect": "Allow", "Principal": principal, "Action": action, **more}
    return json.dumps({"Version": "2012-10-17", "Statement": [statement]})


def client(service, credentials=None, **settings):
    signer = credentials or {}
    return boto3.client(
        service,
        endpoint_url=ENDPOINT,
        config=CONFIG.merge(Config(**settings)),
        aws_access_key_id=signer.get("AccessKeyId"),
        aws_secret_access_key=signer.get("SecretAccessKey"),
        aws_session_token=signer.get("SessionToken"),
    )


IAM = client("iam")
S3 = client("s3")


class Iam(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        S3.create_bucket(Bucket="iam-data")
        S3.put_object(Bucket="iam-data", Key="k", Body=b"data")

    def refused(self, code, call, **parameters):
        with self.assertRaises(ClientError) as refused:
            call(**parameters)
        self.assertEqual(code, refused.exception.response["Error"]["Code"], refused.exception)
        return refused.exception.response

    def user(self, name, *actions):
        """A user with an access key, and a policy if there are actions."""
        IAM.create_user(UserName=name)
        if actions:
            IAM.put_user_policy(
                UserName=name, PolicyName="own", PolicyDocument=policy(list(actions))
            )
        return IAM.create_access_key(UserName=name)["AccessKey"]

    def reads(self, credentials, key="k"):
        answer = client("s3", credentials).get_object(Bucket="iam-data", Key=key)
        return answer["Body"].read() == b"data"

    def test_a_user_from_creation_to_deletion(self):
        made = IAM.create_user(
            UserName="Carol", Path="/staff/", Tags=[{"Key": "team", "Value": "a b"}]
        )["User"]
        self.assertEqual(f"arn:aws:iam::{ACCOUNT}:user/staff/Carol", made["Arn"])
        taken = self.refused("EntityAlreadyExists", IAM.create_user, UserName="carol")
        self.assertEqual(409, taken["ResponseMetadata"]["HTTPStatusCode"])
        key = IAM.create_access_key(UserName="Carol")["AccessKey"]
        IAM.create_access_key(UserName="Carol")
        self.refused("LimitExceeded", IAM.create_access_key, UserName="Carol")
        self.refused("AccessDenied", client("s3", key).list_buckets)
        IAM.attach_user_policy(
            UserName="Carol", PolicyArn="arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"
        )
        self.assertTrue(self.reads(key))
        self.refused(
            "AccessDenied", client("s3", key).put_object, Bucket="iam-data", Key="c", Body=b"c"
        )
        IAM.update_access_key(UserName="Carol", AccessKeyId=key["AccessKeyId"], Status="Inactive")
        self.refused("InvalidAccessKeyId", client("s3", key).list_buckets)
        self.refused("InvalidClientTokenId", client("sts", key).get_caller_identity)
        IAM.update_access_key(UserName="Carol", AccessKeyId=key["AccessKeyId"], Status="Active")
        IAM.update_user(UserName="Carol", NewUserName="Caroline", NewPath="/")
        self.assertEqual(
            f"arn:aws:iam::{ACCOUNT}:user/Caroline",
            client("sts", key).get_caller_identity()["Arn"],
        )
        self.refused("DeleteConflict", IAM.delete_user, UserName="Caroline")
        for one in IAM.list_access_keys(UserName="Caroline")["AccessKeyMetadata"]:
            IAM.delete_access_key(UserName="Caroline", AccessKeyId=one["AccessKeyId"])
        self.refused("DeleteConflict", IAM.delete_user, UserName="Caroline")
        IAM.detach_user_policy(
            UserName="Caroline", PolicyArn="arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"
        )
        IAM.delete_user(UserName="Caroline")
        gone = self.refused("NoSuchEntity", IAM.get_user, UserName="Caroline")
        self.assertEqual(404, gone["ResponseMetadata"]["HTTPStatusCode"])
        self.refused("InvalidAccessKeyId", client("s3", key).list_buckets)

    def test_groups_give_their_policies_to_members(self):
        key = self.user("member")
        IAM.create_group(GroupName="readers")
        IAM.put_group_policy(
            GroupName="readers", PolicyName="read", PolicyDocument=policy("s3:GetObject")
        )
        self.refused("AccessDenied", self.reads, credentials=key)
        IAM.add_user_to_group(GroupName="readers", UserName="member")
        self.assertTrue(self.reads(key))
        self.assertEqual(
            ["member"], [user["UserName"] for user in IAM.get_group(GroupName="readers")["Users"]]
        )
        IAM.update_group(GroupName="readers", NewGroupName="guests")
        self.assertEqual(
            ["guests"],
            [one["GroupName"] for one in IAM.list_groups_for_user(UserName="member")["Groups"]],
        )
        self.assertTrue(self.reads(key))
        IAM.delete_group_policy(GroupName="guests", PolicyName="read")
        self.refused("DeleteConflict", IAM.delete_group, GroupName="guests")
        IAM.remove_user_from_group(GroupName="guests", UserName="member")
        IAM.delete_group(GroupName="guests")

    def test_managed_policies_have_versions(self):
        key = self.user("versioned")
        made = IAM.create_policy(
            PolicyName="versions", Path="/p/", PolicyDocument=policy("s3:GetObject")
        )["Policy"]
        arn = made["Arn"]
        IAM.attach_user_policy(UserName="versioned", PolicyArn=arn)
        self.assertTrue(self.reads(key))
        IAM.create_policy_version(
            PolicyArn=arn, PolicyDocument=policy("s3:PutObject"), SetAsDefault=True
        )
        self.refused("AccessDenied", self.reads, credentials=key)
        IAM.set_default_policy_version(PolicyArn=arn, VersionId="v1")
        self.assertTrue(self.reads(key))
        for _ in range(3):
            IAM.create_policy_version(PolicyArn=arn, PolicyDocument=policy("s3:PutObject"))
        self.refused(
            "LimitExceeded",
            IAM.create_policy_version,
            PolicyArn=arn,
            PolicyDocument=policy("s3:PutObject"),
        )
        self.refused("DeleteConflict", IAM.delete_policy_version, PolicyArn=arn, VersionId="v1")
        versions = IAM.list_policy_versions(PolicyArn=arn)["Versions"]
        self.assertEqual(["v5", "v4", "v3", "v2", "v1"], [one["VersionId"] for one in versions])
        document = IAM.get_policy_version(PolicyArn=arn, VersionId="v1")["PolicyVersion"]
        self.assertEqual("s3:GetObject", document["Document"]["Statement"][0]["Action"])
        self.assertEqual(1, IAM.get_policy(PolicyArn=arn)["Policy"]["AttachmentCount"])
        users = IAM.list_entities_for_policy(PolicyArn=arn)["PolicyUsers"]
        self.assertEqual(["versioned"], [user["UserName"] for user in users])
        self.refused("DeleteConflict", IAM.delete_policy, PolicyArn=arn)
        IAM.detach_user_policy(UserName="versioned", PolicyArn=arn)
        for version in versions[:-1]:
            IAM.delete_policy_version(PolicyArn=arn, VersionId=version["VersionId"])
        IAM.delete_policy(PolicyArn=arn)
        self.refused("NoSuchEntity", IAM.get_policy, PolicyArn=arn)

    def test_a_boundary_limits_what_policies_allow(self):
        bound = IAM.create_policy(PolicyName="bound", PolicyDocument=policy("s3:Get*"))["Policy"]
        key = self.user("bounded", "s3:*")
        IAM.put_user_permissions_boundary(UserName="bounded", PermissionsBoundary=bound["Arn"])
        self.assertTrue(self.reads(key))
        self.refused(
            "AccessDenied", client("s3", key).put_object, Bucket="iam-data", Key="b", Body=b"b"
        )
        shown = IAM.get_user(UserName="bounded")["User"]["PermissionsBoundary"]
        self.assertEqual(bound["Arn"], shown["PermissionsBoundaryArn"])
        IAM.delete_user_permissions_boundary(UserName="bounded")
        client("s3", key).put_object(Bucket="iam-data", Key="b", Body=b"b")

    def test_bad_input_gets_the_errors_of_aws(self):
        self.refused("ValidationError", IAM.create_user, UserName="a/b")
        self.refused("ValidationError", IAM.create_user, UserName="x" * 65)
        IAM.create_user(UserName="faults")
        for wrong in ("{", "{}", policy("s3:Nonsense"), policy("s3:GetObject", "bucket")):
            self.refused(
                "MalformedPolicyDocument",
                IAM.put_user_policy,
                UserName="faults",
                PolicyName="p",
                PolicyDocument=wrong,
            )
        self.refused(
            "MalformedPolicyDocument",
            IAM.create_role,
            RoleName="faults",
            AssumeRolePolicyDocument=policy("sts:AssumeRole"),
        )
        self.refused(
            "NoSuchEntity",
            IAM.attach_user_policy,
            UserName="faults",
            PolicyArn=f"arn:aws:iam::{ACCOUNT}:policy/none",
        )
        self.refused("NoSuchEntity", IAM.get_login_profile, UserName="faults")
        self.refused(
            "LimitExceeded",
            IAM.put_user_policy,
            UserName="faults",
            PolicyName="p",
            PolicyDocument=policy("s3:GetObject", [f"arn:aws:s3:::b{i:040}/*" for i in range(60)]),
        )

    def test_listings_have_pages(self):
        for number in range(7):
            IAM.create_user(UserName=f"page{number}", Path="/pages/")
        pages = IAM.get_paginator("list_users").paginate(
            PathPrefix="/pages/", PaginationConfig={"PageSize": 3}
        )
        sizes = [[user["UserName"] for user in page["Users"]] for page in pages]
        self.assertEqual([3, 3, 1], [len(page) for page in sizes])
        self.assertEqual([f"page{number}" for number in range(7)], sum(sizes, []))
        details = IAM.get_paginator("get_account_authorization_details").paginate(
            Filter=["User"], PaginationConfig={"PageSize": 2}
        )
        names = [user["UserName"] for page in details for user in page["UserDetailList"]]
        self.assertEqual(len(names), len(set(names)))
        self.assertLessEqual({f"page{number}" for number in range(7)}, set(names))
        self.assertGreaterEqual(IAM.get_account_summary()["SummaryMap"]["Users"], 7)

    def test_a_role_is_assumed_by_whom_it_trusts(self):
        key = self.user("assumer")
        other = self.user("stranger", "sts:*")
        arn = f"arn:aws:iam::{ACCOUNT}:user/assumer"
        role = IAM.create_role(
            RoleName="reader",
            AssumeRolePolicyDocument=trust(
                {"AWS": arn}, Condition={"StringEquals": {"sts:ExternalId": "e1"}}
            ),
            MaxSessionDuration=7200,
        )["Role"]
        IAM.put_role_policy(RoleName="reader", PolicyName="r", PolicyDocument=policy("s3:*"))
        asked = {"RoleArn": role["Arn"], "RoleSessionName": "night"}
        sts = client("sts", key)
        self.refused("AccessDenied", sts.assume_role, **asked)
        asked["ExternalId"] = "e1"
        self.refused("AccessDenied", client("sts", other).assume_role, **asked)
        self.refused("ValidationError", sts.assume_role, DurationSeconds=10000, **asked)
        answer = sts.assume_role(DurationSeconds=7200, **asked)
        left = answer["Credentials"]["Expiration"] - datetime.datetime.now(datetime.timezone.utc)
        self.assertTrue(7100 < left.total_seconds() <= 7200)
        credentials = answer["Credentials"]
        self.assertTrue(self.reads(credentials))
        self.assertEqual(
            f"arn:aws:sts::{ACCOUNT}:assumed-role/reader/night",
            client("sts", credentials).get_caller_identity()["Arn"],
        )
        limited = sts.assume_role(Policy=policy("s3:GetObject"), **asked)["Credentials"]
        self.assertTrue(self.reads(limited))
        self.refused(
            "AccessDenied", client("s3", limited).put_object, Bucket="iam-data", Key="l", Body=b""
        )
        # Presigned URLs and sessions of directory buckets work with them, too.
        url = client("s3", credentials, signature_version="s3v4").generate_presigned_url(
            "get_object", Params={"Bucket": "iam-data", "Key": "k"}
        )
        with urllib.request.urlopen(url) as opened:
            self.assertEqual(b"data", opened.read())
        IAM.put_role_policy(
            RoleName="reader", PolicyName="x", PolicyDocument=policy("s3express:*")
        )
        name = "iam--zone1-az1--x-s3"
        S3.create_bucket(
            Bucket=name,
            CreateBucketConfiguration={
                "Location": {"Type": "AvailabilityZone", "Name": "zone1-az1"},
                "Bucket": {"Type": "Directory", "DataRedundancy": "SingleAvailabilityZone"},
            },
        )
        directory = client("s3", credentials)
        directory.put_object(Bucket=name, Key="d", Body=b"d")
        self.assertEqual(b"d", directory.get_object(Bucket=name, Key="d")["Body"].read())
        forged = dict(credentials, SessionToken=credentials["SessionToken"][:-2] + "AA")
        self.refused("InvalidToken", client("s3", forged).list_buckets)
        # They end with the role.
        for one in ("r", "x"):
            IAM.delete_role_policy(RoleName="reader", PolicyName=one)
        self.refused("AccessDenied", self.reads, credentials=credentials)
        IAM.delete_role(RoleName="reader")
        self.refused("InvalidAccessKeyId", self.reads, credentials=credentials)

    def test_users_get_temporary_credentials_of_their_own(self):
        key = self.user("temporary", "s3:*", "sts:GetFederationToken")
        sts = client("sts", key)
        own = sts.get_session_token(DurationSeconds=900)["Credentials"]
        self.assertTrue(self.reads(own))
        self.refused("AccessDenied", client("sts", own).get_session_token)
        nothing = sts.get_federation_token(Name="guest")["Credentials"]
        self.refused("AccessDenied", self.reads, credentials=nothing)
        guest = sts.get_federation_token(Name="guest", Policy=policy("s3:GetObject"))
        self.assertEqual(
            f"arn:aws:sts::{ACCOUNT}:federated-user/guest", guest["FederatedUser"]["Arn"]
        )
        self.assertTrue(self.reads(guest["Credentials"]))
        self.refused("AccessDenied", client("s3", guest["Credentials"]).list_buckets)

    def test_policies_are_simulated(self):
        self.user("simulated", "s3:GetObject")
        answer = IAM.simulate_principal_policy(
            PolicySourceArn=f"arn:aws:iam::{ACCOUNT}:user/simulated",
            ActionNames=["s3:GetObject", "s3:PutObject"],
        )
        self.assertEqual(
            ["allowed", "implicitDeny"],
            [one["EvalDecision"] for one in answer["EvaluationResults"]],
        )
        answer = IAM.simulate_custom_policy(
            PolicyInputList=[
                policy("s3:*", Condition={"StringEquals": {"aws:username": "x"}}),
                policy("s3:PutObject", effect="Deny"),
            ],
            ActionNames=["s3:GetObject", "s3:PutObject"],
            ContextEntries=[
                {
                    "ContextKeyName": "aws:username",
                    "ContextKeyType": "string",
                    "ContextKeyValues": ["x"],
                }
            ],
        )
        self.assertEqual(
            ["allowed", "explicitDeny"],
            [one["EvalDecision"] for one in answer["EvaluationResults"]],
        )

    def test_users_manage_only_what_they_may(self):
        key = self.user("admin", "iam:CreateUser", "iam:GetUser")
        iam = client("iam", key)
        self.assertEqual("admin", iam.get_user()["User"]["UserName"])
        iam.create_user(UserName="by-admin")
        self.refused("AccessDenied", iam.delete_user, UserName="by-admin")
        self.refused("AccessDenied", iam.list_users)

    def test_users_manage_their_own_keys(self):
        IAM.create_group(GroupName="everybody")
        IAM.put_group_policy(
            GroupName="everybody",
            PolicyName="own-keys",
            PolicyDocument=policy("iam:*AccessKey*", f"arn:aws:iam::{ACCOUNT}:user/${{aws:username}}"),
        )
        key = self.user("selfish")
        IAM.add_user_to_group(GroupName="everybody", UserName="selfish")
        iam = client("iam", key)
        self.assertEqual(1, len(iam.list_access_keys()["AccessKeyMetadata"]))
        iam.create_access_key()
        self.refused("AccessDenied", iam.create_access_key, UserName="other")

    def test_what_terraform_reads_before_it_deletes(self):
        IAM.create_user(UserName="planned")
        for call in (
            IAM.list_groups_for_user,
            IAM.list_ssh_public_keys,
            IAM.list_mfa_devices,
            IAM.list_signing_certificates,
            IAM.list_service_specific_credentials,
        ):
            call(UserName="planned")
        self.assertEqual([], IAM.list_virtual_mfa_devices()["VirtualMFADevices"])
        self.refused("NoSuchEntity", IAM.delete_login_profile, UserName="planned")
        IAM.update_user(UserName="planned", NewUserName="planned", NewPath="/terraform/")
        IAM.delete_user(UserName="planned")
        IAM.create_role(
            RoleName="planned", AssumeRolePolicyDocument=trust({"Service": "ec2.amazonaws.com"})
        )
        IAM.update_role_description(RoleName="planned", Description="x")
        IAM.update_role(RoleName="planned", MaxSessionDuration=7200)
        IAM.update_assume_role_policy(
            RoleName="planned", PolicyDocument=trust({"AWS": ACCOUNT})
        )
        role = IAM.get_role(RoleName="planned")["Role"]
        self.assertEqual(("x", 7200), (role["Description"], role["MaxSessionDuration"]))
        self.assertEqual([], IAM.list_role_policies(RoleName="planned")["PolicyNames"])
        attached = IAM.list_attached_role_policies(RoleName="planned")
        self.assertEqual([], attached["AttachedPolicies"])
        profiles = IAM.list_instance_profiles_for_role(RoleName="planned")
        self.assertEqual([], profiles["InstanceProfiles"])
        IAM.delete_role(RoleName="planned")
        IAM.create_account_alias(AccountAlias="store")
        self.assertEqual(["store"], IAM.list_account_aliases()["AccountAliases"])
        IAM.delete_account_alias(AccountAlias="store")

    def test_a_token_of_a_provider_is_exchanged(self):
        provider = Provider()
        self.addCleanup(provider.stop)
        made = IAM.create_open_id_connect_provider(Url=provider.url, ClientIDList=["coffer"])
        issuer = provider.url.removeprefix("http://")
        role = IAM.create_role(
            RoleName="web",
            AssumeRolePolicyDocument=trust(
                {"Federated": made["OpenIDConnectProviderArn"]},
                "sts:AssumeRoleWithWebIdentity",
                Condition={
                    "StringEquals": {f"{issuer}:aud": "coffer"},
                    "StringLike": {f"{issuer}:sub": "system:serviceaccount:apps:*"},
                },
            ),
        )["Role"]["Arn"]
        IAM.put_role_policy(RoleName="web", PolicyName="r", PolicyDocument=policy("s3:GetObject"))
        exchange = client("sts").assume_role_with_web_identity
        asked = {"RoleArn": role, "RoleSessionName": "pod"}
        subject = "system:serviceaccount:apps:web"
        answer = exchange(WebIdentityToken=provider.token(subject), **asked)
        self.assertEqual(subject, answer["SubjectFromWebIdentityToken"])
        self.assertTrue(self.reads(answer["Credentials"]))
        for code, token in (
            ("AccessDenied", provider.token("system:serviceaccount:other:web")),
            ("InvalidIdentityToken", provider.token(subject, aud="other")),
            ("InvalidIdentityToken", provider.token(subject, iss="http://127.0.0.1:1")),
            ("ExpiredTokenException", provider.token(subject, exp=int(time.time()) - 1)),
            ("InvalidIdentityToken", provider.token(subject)[:-8] + "AAAAAAAA"),
            ("InvalidIdentityToken", "no.token"),
        ):
            self.refused(code, exchange, WebIdentityToken=token, **asked)


class Provider:
    """An OpenID Connect provider on loopback with an RSA key of its own."""

    def __init__(self):
        self.modulus, self.private = rsa_key()
        provider = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                if self.path == "/.well-known/openid-configuration":
                    answer = {"issuer": provider.url, "jwks_uri": provider.url + "/keys"}
                else:
                    number = encoded(provider.modulus.to_bytes(256, "big"))
                    key = {"kty": "RSA", "kid": "k1", "use": "sig", "n": number, "e": "AQAB"}
                    answer = {"keys": [key]}
                body = json.dumps(answer).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def stop(self):
        self.server.shutdown()
        self.server.server_close()

    def token(self, subject, **claims):
        now = int(time.time())
        body = {"iss": self.url, "sub": subject, "aud": "coffer", "iat": now, "exp": now + 600}
        header = encoded(json.dumps({"alg": "RS256", "kid": "k1"}).encode())
        signed = header + "." + encoded(json.dumps({**body, **claims}).encode())
        # RSASSA-PKCS1-v1_5 with SHA-256 (RFC 8017, section 8.2)
        prefix = bytes.fromhex("3031300d060960864801650304020105000420")
        digest = prefix + hashlib.sha256(signed.encode()).digest()
        padded = b"\x00\x01" + b"\xff" * (253 - len(digest)) + b"\x00" + digest
        number = pow(int.from_bytes(padded, "big"), self.private, self.modulus)
        return signed + "." + encoded(number.to_bytes(256, "big"))


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def rsa_key():
    """The modulus and private exponent of a new key of 2,048 bits."""
    import secrets

    small_factors = math.factorial(5000)

    def prime():
        while True:
            number = secrets.randbits(1024) | (3 << 1022) | 1
            if (number - 1) % 65537 and math.gcd(number, small_factors) == 1 and all(pow(a, number - 1, number) == 1 for a in (2, 3, 5)):
                return number

    p, q = prime(), prime()
    return p * q, pow(65537, -1, (p - 1) * (q - 1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
