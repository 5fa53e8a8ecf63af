"""A session of the AWS Encryption SDK: master key provider, and keyrings with symmetric, RSA and ECDH keys."""

import os
import sys

import aws_encryption_sdk
import boto3
from aws_cryptographic_material_providers.mpl import AwsCryptographicMaterialProviders
from aws_cryptographic_material_providers.mpl.config import MaterialProvidersConfig
from aws_cryptographic_material_providers.mpl.models import (
    CreateAwsKmsEcdhKeyringInput,
    CreateAwsKmsKeyringInput,
    CreateAwsKmsRsaKeyringInput,
    KmsEcdhStaticConfigurationsKmsPrivateKeyToStaticPublicKey,
    KmsPrivateKeyToStaticPublicKeyInput,
)
from aws_encryption_sdk.identifiers import AlgorithmSuite
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_der_public_key

if not os.environ.get("AWS_ENDPOINT_URL"):
    sys.exit("sessions run only against a node of check-clients")

PLAINTEXT = os.urandom(300_000)
CONTEXT = {"purpose": "test"}
kms = boto3.client("kms")
client = aws_encryption_sdk.EncryptionSDKClient()
materials = AwsCryptographicMaterialProviders(config=MaterialProvidersConfig())


def step(name, run):
    try:
        run()
        print("pass", name)
    except Exception as failure:
        print("FAIL", name, repr(failure).replace("\n", " "))


def key(**options):
    return kms.create_key(**options)["KeyMetadata"]["Arn"]


def pem(key_id):
    public = load_der_public_key(kms.get_public_key(KeyId=key_id)["PublicKey"])
    return public.public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)


def round_trip(other=None, algorithm=None, **how):
    sealed, _ = client.encrypt(source=PLAINTEXT, encryption_context=CONTEXT, algorithm=algorithm, **how)
    opened, header = client.decrypt(source=sealed, **(other or how))
    assert opened == PLAINTEXT
    assert CONTEXT.items() <= header.encryption_context.items()


def master_key_provider():
    provider = aws_encryption_sdk.StrictAwsKmsMasterKeyProvider(key_ids=[key(), key()])
    round_trip(key_provider=provider, other={"key_provider": aws_encryption_sdk.DiscoveryAwsKmsMasterKeyProvider()})


def symmetric():
    round_trip(keyring=materials.create_aws_kms_keyring(CreateAwsKmsKeyringInput(kms_key_id=key(), kms_client=kms)))


def rsa():
    key_id = key(KeySpec="RSA_2048", KeyUsage="ENCRYPT_DECRYPT")
    round_trip(
        # The client allows only suites without signatures here.
        algorithm=AlgorithmSuite.AES_256_GCM_HKDF_SHA512_COMMIT_KEY,
        keyring=materials.create_aws_kms_rsa_keyring(
            CreateAwsKmsRsaKeyringInput(
                kms_key_id=key_id, public_key=pem(key_id), encryption_algorithm="RSAES_OAEP_SHA_256", kms_client=kms
            )
        ),
    )


def ecdh():
    sender, recipient = (key(KeySpec="ECC_NIST_P256", KeyUsage="KEY_AGREEMENT") for _ in range(2))

    def keyring(own, other):
        agreement = KmsEcdhStaticConfigurationsKmsPrivateKeyToStaticPublicKey(
            KmsPrivateKeyToStaticPublicKeyInput(
                sender_kms_identifier=own, sender_public_key=der(own), recipient_public_key=der(other)
            )
        )
        return materials.create_aws_kms_ecdh_keyring(
            CreateAwsKmsEcdhKeyringInput(
                key_agreement_scheme=agreement, curve_spec="ECC_NIST_P256", kms_client=kms
            )
        )

    round_trip(keyring=keyring(sender, recipient), other={"keyring": keyring(recipient, sender)})


def der(key_id):
    return kms.get_public_key(KeyId=key_id)["PublicKey"]


step("master key provider with two keys, discovery", master_key_provider)
step("KMS keyring", symmetric)
step("KMS RSA keyring", rsa)
step("KMS ECDH keyring", ecdh)
