"""Probes of the limits of accounts, IAM and STS."""

import functools
import itertools
import math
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


def blank_policies(size):
    user = new("User")
    for number in range(4):
        iam("PutUserPolicy", **user, PolicyName=f"n{number}", PolicyDocument=document(READING).ljust(32_000))
    return call(iam, "PutUserPolicy", **user, PolicyName="last", PolicyDocument=document(READING).ljust(size - 4 * 32_000))


def blank_policy(size):
    return call(iam, "PutUserPolicy", **new("User"), PolicyName="only", PolicyDocument=document(READING).ljust(size))


def memory():
    """Adds policies that are nearly all white space."""
    policy = document(READING).ljust(30_000)
    return in_new_account("CreatePolicy", lambda name: {"PolicyName": name, "PolicyDocument": policy})


def simulation(policies=None, actions=("s3:GetObject",), resources=("arn:aws:s3:::a/a",), key="aws:UserAgent", value="a"):
    context = [{"ContextKeyName": key, "ContextKeyType": "string", "ContextKeyValues": [value]}]
    return call(iam, "SimulateCustomPolicy", PolicyInputList=policies or [policy_of(6000, READING)], ActionNames=actions,
                ResourceArns=resources, ContextEntries=context, MaxItems=1000)


def simulated_policies(size):
    count = size // 30_000 + 1
    return simulation([policy_of((size + number) // count, READING) for number in range(count)])


def simulated_value(size):
    """The policy would repeat it 1,500 times."""
    return simulation([document(allow("s3:GetObject", "arn:aws:s3:::a/" + "${aws:username}" * 1500))], key="aws:username", value="a" * size)


def simulated_pairs(count):
    actions = next(number for number in range(math.isqrt(count), 0, -1) if count % number == 0)
    return simulation(actions=[f"s3:A{at}" for at in range(actions)], resources=[f"arn:aws:s3:::a/{at}" for at in range(count // actions)])


def simulated_action(size):
    return simulation(actions=["s3:".ljust(size, "A")])


def simulated_resource(size):
    return simulation(resources=["arn:aws:s3:::a/".ljust(size, "a")])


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
