"""Probes of the limits of accounts, IAM and STS."""

import functools
import itertools
import re

from botocore.credentials import Credentials
from effects.requests import ROOT_ARN, allow, document
from effects.scenes import done, managing
from model_walk.api import ENDPOINT, iam, sts
from model_walk.walk import fresh

from .inputs import call, new_account, policy_of, succeeded, tags

READING = allow("s3:GetObject")
TRUSTED = {"Effect": "Allow", "Action": ["sts:AssumeRole", "sts:TagSession"], "Principal": {"AWS": ROOT_ARN}}


def new(kind, **members):
    """The member that names a new user, group or role."""
    named = {kind + "Name": fresh()}
    iam("Create" + kind, **named, **members, **{"AssumeRolePolicyDocument": document(TRUSTED)} if kind == "Role" else {})
    return named


def new_policy():
    return iam("CreatePolicy", PolicyName=fresh(), PolicyDocument=document(READING))["Policy"]["Arn"]


def in_new_account(operation, members):
    keys = new_account()[1]
    return lambda number: call(iam, operation, keys, **members(f"n{number}"))()


def accounts():
    return lambda number: managing("CreateAccount", AccountName=fresh()).send()


def accounts_present():
    count, marker = 0, {}
    while True:
        page = done(managing("ListAccounts", **marker))
        count += page.count("<member>")
        if not (found := re.search("<Marker>(.*?)</Marker>", page)):
            return count
        marker = {"Marker": found[1]}


def webhooks():
    """No rule names them, so nothing is sent."""
    return lambda number: managing("CreateTarget", Kind="webhook", Name=fresh(), Endpoint=ENDPOINT).send()


def rate_limits():
    account, keys = new_account()

    def add(number):
        succeeded(call(iam, "CreateUser", keys, UserName=f"n{number}"))
        return managing("UpdateAccountLimit", AccountId=account, UserName=f"n{number}", RequestsPerSecond=9).send()
    return add


def users():
    return in_new_account("CreateUser", lambda name: {"UserName": name})


def groups():
    return in_new_account("CreateGroup", lambda name: {"GroupName": name})


def roles():
    trust = document(TRUSTED)
    return in_new_account("CreateRole", lambda name: {"RoleName": name, "AssumeRolePolicyDocument": trust})


def managed_policies():
    return in_new_account("CreatePolicy", lambda name: {"PolicyName": name, "PolicyDocument": document(READING)})


def providers():
    """Nobody signs in, so nothing is fetched."""
    return in_new_account("CreateOpenIDConnectProvider", lambda name: {"Url": f"https://{name}.invalid", "ClientIDList": ["coffer"]})


def access_keys():
    user = new("User")
    return lambda number: call(iam, "CreateAccessKey", **user)()


def imported_keys():
    user = new("User")
    return lambda number: managing("ImportAccessKey", **user, AccessKeyId=fresh(), SecretAccessKey="an-unused-secret").send()


def memberships():
    user = new("User")
    return lambda number: call(iam, "AddUserToGroup", **user, **new("Group"))()


def renames():
    name = new("User")["UserName"]
    return lambda number: call(iam, "UpdateUser", UserName=name, NewPath=f"/{number}/")()


def attachments():
    user = new("User")
    return lambda number: call(iam, "AttachUserPolicy", **user, PolicyArn=new_policy())()


def inline(kind, size):
    return call(iam, f"Put{kind}Policy", **new(kind), PolicyName="only", PolicyDocument=policy_of(size, READING))


def user_policy(size):
    return inline("User", size)


def group_policy(size):
    return inline("Group", size)


def role_policy(size):
    return inline("Role", size)


def managed_policy(size):
    return call(iam, "CreatePolicy", PolicyName=fresh(), PolicyDocument=policy_of(size, READING))


def policy_versions():
    arn = new_policy()
    return lambda number: call(iam, "CreatePolicyVersion", PolicyArn=arn, PolicyDocument=document(READING))()


def trust_policy(size):
    return call(iam, "UpdateAssumeRolePolicy", **new("Role"), PolicyDocument=policy_of(size, TRUSTED))


def user_tags(count):
    return call(iam, "TagUser", **new("User"), Tags=tags(count))


@functools.cache
def assumption():
    """The root user cannot assume roles."""
    user, role = new("User"), new("Role", MaxSessionDuration=43_200)
    iam("PutUserPolicy", **user, PolicyName="only", PolicyDocument=document(allow("sts:*")))
    key = iam("CreateAccessKey", **user)["AccessKey"]
    return Credentials(key["AccessKeyId"], key["SecretAccessKey"]), iam("GetRole", **role)["Role"]["Arn"]


def assume(**members):
    keys, role = assumption()
    return call(sts, "AssumeRole", keys, RoleArn=role, RoleSessionName="probe", **members)


def session_tags(count):
    return assume(Tags=[{"Key": f"k{number}", "Value": ""} for number in range(count)])


def session_policy(size):
    return assume(Policy=policy_of(size, READING))


def session_policy_arns(count):
    arns = itertools.cycle([new_policy() for _ in range(min(count, 11))])
    return assume(PolicyArns=[{"arn": arn} for arn in itertools.islice(arns, count)])
