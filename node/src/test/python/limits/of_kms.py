"""Probes of the limits of the key service."""

import functools

from effects.requests import ROOT_ARN, allow
from effects.scenes import new_key
from model_walk.api import kms
from model_walk.walk import fresh

from .inputs import call, new_account, policy_of, tags

shared_key = functools.cache(new_key)


def keys():
    caller = new_account()[1]
    return lambda number: call(kms, "CreateKey", caller)()


def aliases():
    caller = new_account()[1]
    key = kms.call("CreateKey", {}, caller).members["KeyMetadata"]["Arn"]
    return lambda number: call(kms, "CreateAlias", caller, AliasName=f"alias/{number}", TargetKeyId=key)()


def message(size):
    key = kms("CreateKey", KeySpec="ECC_NIST_P521", KeyUsage="SIGN_VERIFY")["KeyMetadata"]["Arn"]
    return call(kms, "Sign", KeyId=key, Message=b"m" * size, SigningAlgorithm="ECDSA_SHA_512")


def ciphertext(size):
    return call(kms, "Decrypt", CiphertextBlob=b"c" * size)


def data_key(size):
    return call(kms, "GenerateDataKey", KeyId=shared_key(), NumberOfBytes=size)


def random_bytes(size):
    return call(kms, "GenerateRandom", NumberOfBytes=size)


def context(size):
    pairs = {f"{number:03x}": "v" * ((size + number) // 2048 - 3) for number in range(2048)}
    return call(kms, "Encrypt", KeyId=shared_key(), Plaintext=b"p", EncryptionContext=pairs)


def description(size):
    return call(kms, "UpdateKeyDescription", KeyId=new_key(), Description="é" * size)


def alias_name(size):
    return call(kms, "CreateAlias", AliasName=f"alias/{fresh()}".ljust(size, "a"), TargetKeyId=shared_key())


def key_policy(size):
    return call(kms, "PutKeyPolicy", KeyId=new_key(), Policy=policy_of(size, allow("kms:*", Principal={"AWS": ROOT_ARN})))


def grant(key, name="probe", **members):
    return call(kms, "CreateGrant", KeyId=key, GranteePrincipal=ROOT_ARN, Operations=["Encrypt"], Name=name, **members)


def grants():
    key = new_key()
    return lambda number: grant(key, f"n{number}")()


def grant_tokens(count):
    token = kms("CreateGrant", KeyId=shared_key(), GranteePrincipal=ROOT_ARN, Operations=["Encrypt"])["GrantToken"]
    return call(kms, "Encrypt", KeyId=shared_key(), Plaintext=b"p", GrantTokens=[token] * count)


def constraint_pairs(count):
    return grant(new_key(), Constraints={"EncryptionContextSubset": {f"k{number}": "v" for number in range(count)}})


def constraint_value(size):
    return grant(new_key(), Constraints={"EncryptionContextSubset": {"k": "v" * (size - 1)}})


def key_tags(count):
    return call(kms, "TagResource", KeyId=new_key(), Tags=tags(count, "TagKey", "TagValue"))


def rotations():
    key = new_key()
    return lambda number: call(kms, "RotateKeyOnDemand", KeyId=key)()
