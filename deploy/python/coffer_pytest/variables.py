"""The environment variables of a test, which lead any SDK and any child process to the lab."""

import os
import re

import pytest

from coffer_pytest.lab import Lab

# These could name real credentials or endpoints. The class CommandVariables has the same list for "lab run".
LEADS_AWAY = re.compile(
    r"AWS_(.*_)?(ACCESS_KEY|SECRET|TOKEN|CREDENTIALS?|PROFILES?|CONFIG_FILE|ROLE|SSO|CONTAINER|ENDPOINTS?|METADATA_URL)(_.*)?"
)


def point_at(lab: Lab, patch: pytest.MonkeyPatch) -> None:
    for name, value in list(os.environ.items()):
        if LEADS_AWAY.fullmatch(name) or name.startswith("AWS_") and ".amazonaws.com" in value:
            patch.delenv(name)
    direct = os.environ.get("no_proxy") or os.environ.get("NO_PROXY") or ""
    if direct != "*":
        direct = f"{direct},127.0.0.1".lstrip(",")
    variables = {
        "AWS_ENDPOINT_URL": lab.endpoint,
        "AWS_ACCESS_KEY_ID": lab.access_key_id,
        "AWS_SECRET_ACCESS_KEY": lab.secret_access_key,
        "AWS_REGION": lab.region,
        "AWS_DEFAULT_REGION": lab.region,
        "AWS_CONFIG_FILE": os.devnull,
        "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
        "BOTO_CONFIG": os.devnull,
        "AWS_EC2_METADATA_DISABLED": "true",
        "COFFER_LAB_URL": f"{lab.endpoint}/-/lab/",
        "NO_PROXY": direct,
        "no_proxy": direct,
    }
    for name, value in variables.items():
        patch.setenv(name, value)
