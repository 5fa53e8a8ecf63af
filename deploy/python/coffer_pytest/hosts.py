"""Keeps the Python code of a test from connecting to AWS, whatever its client is."""

import re
import socket
from typing import Any

import pytest

from coffer_pytest.errors import IsolationError

# The addresses are those at which instances and containers get their credentials.
AWS = re.compile(
    r"(.*\.)?(amazonaws\.(com|com\.cn|eu)|api\.aws|on\.aws|amazonwebservices\.com\.cn)\.?"
    r"|169\.254\.(169\.254|170\.2|170\.23)|fd00:ec2::(254|23)",
    re.IGNORECASE,
)


def refuse_aws(host: str) -> None:
    if AWS.fullmatch(host):
        raise IsolationError(f"a test with Coffer must not connect to {host}; give its client the endpoint in AWS_ENDPOINT_URL")


def guard(patch: pytest.MonkeyPatch) -> None:
    resolve = socket.getaddrinfo

    def guarded(host: Any, *arguments: Any, **options: Any) -> Any:
        name = host.decode(errors="replace") if isinstance(host, bytes) else host or ""
        refuse_aws(name)
        # Clients of S3 Control put the account's ID in front of the endpoint's host.
        return resolve("127.0.0.1" if name.endswith(".127.0.0.1") else host, *arguments, **options)

    patch.setattr(socket, "getaddrinfo", guarded)
