"""Leads boto3's clients and sessions to the lab even if they were made before the test, as those of a module are.

Such a client has taken its endpoint and credentials from the user's own settings, and no variable changes them any more.
"""

import weakref
from typing import Any
from urllib.parse import urlsplit

import boto3
import botocore.handlers
import botocore.session
import pytest
from botocore.credentials import Credentials

from coffer_pytest import hosts
from coffer_pytest.errors import IsolationError
from coffer_pytest.lab import Lab

SERVICES = ("iam", "kms", "s3", "s3control", "sqs", "sts")

# The lab of the test that is running. Without one, the handlers change nothing.
_active: dict[str, Lab] = {}


def install() -> None:
    """Gives the handlers to all clients that are made from now on."""
    for handler in ("before-endpoint-resolution", _choose_endpoint), ("before-sign", _choose_credentials):
        if handler not in botocore.handlers.BUILTIN_HANDLERS:
            botocore.handlers.BUILTIN_HANDLERS.append(handler)


def point_at(lab: Lab, patch: pytest.MonkeyPatch) -> None:
    patch.setitem(_active, "lab", lab)
    patch.setattr(boto3, "DEFAULT_SESSION", None)

    session_class = botocore.session.Session
    create, get_credentials = session_class.__init__, session_class.get_credentials
    set_variable = session_class.set_config_variable
    own_sessions: weakref.WeakSet[Any] = weakref.WeakSet()

    def create_own(session: Any, *arguments: Any, **options: Any) -> None:
        own_sessions.add(session)
        create(session, *arguments, **options)

    def credentials_of(session: Any) -> Any:
        # An earlier session may have cached the user's credentials, or those of another lab.
        return get_credentials(session) if session in own_sessions else _root(lab)

    def set_without_profile(session: Any, name: str, value: Any) -> None:
        # The user's files are not read, so a profile that the application names would be missing.
        if name != "profile":
            set_variable(session, name, value)

    patch.setattr(session_class, "__init__", create_own)
    patch.setattr(session_class, "set_config_variable", set_without_profile)
    patch.setattr(session_class, "get_credentials", credentials_of)


def _root(lab: Lab) -> Any:
    return Credentials(lab.access_key_id, lab.secret_access_key)


def _choose_endpoint(builtins: dict[str, Any], model: Any, context: dict[str, Any], **_: Any) -> None:
    lab = _active.get("lab")
    if not lab:
        return
    endpoint = (builtins.get("SDK::Endpoint") or "").rstrip("/").replace("//localhost:", "//127.0.0.1:")
    is_of_lab = endpoint in (lab.endpoint, *lab.zones.values())
    service = model.service_model.service_name
    if service not in SERVICES:
        if is_of_lab or not endpoint:
            raise IsolationError(f"Coffer has no {service}, and the test must not call AWS; give this client an emulator's endpoint_url")
        hosts.refuse_aws(urlsplit(endpoint).hostname or "")
    elif not is_of_lab:
        builtins.update({"SDK::Endpoint": lab.endpoint, "AWS::Region": lab.region})
        builtins.update(dict.fromkeys(("AWS::UseFIPS", "AWS::UseDualStack", "AWS::S3::Accelerate"), False))
        context["coffer_lab"] = lab


def _choose_credentials(request: Any, **_: Any) -> None:
    lab = request.context.get("coffer_lab")
    if lab:
        request.context.setdefault("signing", {}).update(request_credentials=_root(lab), region=lab.region)
