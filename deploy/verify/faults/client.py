"""Requests to one node. Unlike an SDK, this client never retries, and it leaves nearly all CPU time to the nodes."""

import contextlib
import hashlib
import hmac
import http.client
import json
import logging
import re
import secrets
import select
import socket
import ssl
import time
import urllib.parse
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from waiting import Failure

REGION = "us-east-1"
# A node lets a request wait up to 10 s for a leader.
TIMEOUT_SECONDS = 12


@dataclass(frozen=True)
class AccessKey:
    id: str
    secret: str


ROOT = AccessKey("faultsaccesskey1", secrets.token_hex(20))


class Refusal(Failure):
    """The node answered with an error."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


def xml_text(document: bytes, element: str) -> str:
    found = re.search(f"<{element}>([^<]*)<", document.decode(errors="replace"))
    return found[1] if found else ""


def signed(method: str, path: str, body: bytes, headers: dict[str, str], service: str, key: AccessKey) -> dict[str, str]:
    """Adds Signature Version 4 to headers with lower-case names. The path and its query must be in canonical form."""
    path, _, query = path.partition("?")
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    body_hash = hashlib.sha256(body).hexdigest()
    headers = dict(sorted((headers | {"x-amz-date": now, "x-amz-content-sha256": body_hash}).items()))
    names = ";".join(headers)
    request = "\n".join([method, path, query, *(f"{name}:{value}" for name, value in headers.items()), "", names, body_hash])
    scope = f"{now[:8]}/{REGION}/{service}/aws4_request"
    digest = f"AWS4{key.secret}".encode()
    for text in [*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(request.encode()).hexdigest()}"]:
        digest = hmac.digest(digest, text.encode(), "sha256")
    return headers | {"authorization": f"AWS4-HMAC-SHA256 Credential={key.id}/{scope}, SignedHeaders={names}, Signature={digest.hex()}"}


class Client:
    def __init__(self, name: str, port: int, data: Path, trust: ssl.SSLContext) -> None:
        self.name, self.port, self.data, self.trust = name, port, data, trust
        self.idle_connections: list[http.client.HTTPSConnection] = []

    def s3(self, method: str, path: str, body: bytes = b"", key: AccessKey = ROOT, headers: dict[str, str] | None = None) -> bytes:
        return self.request(method, path, body, headers or {}, "s3express" if "--x-s3" in path else "s3", key)

    def iam(self, action: str, **parameters: str) -> bytes:
        form = urllib.parse.urlencode({"Action": action, "Version": "2010-05-08", **parameters})
        return self.request("POST", "/", form.encode(), {"content-type": "application/x-www-form-urlencoded"}, "iam", ROOT)

    def kms(self, action: str, **parameters: str) -> Any:
        headers = {"content-type": "application/x-amz-json-1.1", "x-amz-target": f"TrentService.{action}"}
        return json.loads(self.request("POST", "/", json.dumps(parameters).encode(), headers, "kms", ROOT) or "{}")

    def page(self, name: str) -> bytes:
        return self.https("GET", f"/-/{name}", b"", {})

    def status(self) -> Any:
        return json.loads(self.page("status"))

    def admin(self, method: str, route: str, **parameters: str) -> Any:
        """Calls the admin API on the node's socket, as commands with --data do. Unlike the port, it answers without a quorum."""
        query, body = ("?" + urllib.parse.urlencode(parameters), b"") if method == "GET" else ("", json.dumps(parameters).encode())
        with contextlib.closing(http.client.HTTPConnection("localhost")) as connection:
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(TIMEOUT_SECONDS)
            if connection.sock.connect_ex(str(self.data / "admin.sock")) != 0:
                raise Failure(f"{self.name} does not serve its admin socket")
            answer = json.loads(self.exchange(connection, method, f"/-/admin/v1/{route}{query}", body, {}))
        logging.info("%s: %s%s: %s", self.name, route, query, answer)
        return answer

    def request(self, method: str, path: str, body: bytes, headers: dict[str, str], service: str, key: AccessKey) -> bytes:
        return self.https(method, path, body, signed(method, path, body, headers | {"host": f"localhost:{self.port}"}, service, key))

    def https(self, method: str, path: str, body: bytes, headers: dict[str, str]) -> bytes:
        try:
            connection = self.idle_connections.pop()
        except IndexError:
            connection = http.client.HTTPSConnection("localhost", self.port, timeout=TIMEOUT_SECONDS, context=self.trust)
        # An idle connection is readable if the node has closed it. The next request opens it again.
        if connection.sock and select.select([connection.sock], [], [], 0)[0]:
            connection.close()
        try:
            return self.exchange(connection, method, path, body, headers)
        finally:
            self.idle_connections.append(connection)

    def exchange(self, connection: http.client.HTTPConnection, method: str, path: str, body: bytes, headers: dict[str, str]) -> bytes:
        began = time.monotonic()
        outcome = f"{self.name}: {method} {path}:"
        try:
            connection.request(method, path, body or None, headers)
            response = connection.getresponse()
            content = response.read()
            outcome += f" {response.status}"
            if response.status >= 300:
                outcome += " " + (xml_text(content, "Message") or content[:300].decode(errors="replace").strip())
                raise Refusal(response.status, outcome)
            return content
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            outcome += f" {type(error).__name__}"
            raise Failure(outcome) from error
        finally:
            logging.info("%s (%.2f s)", outcome, time.monotonic() - began)
