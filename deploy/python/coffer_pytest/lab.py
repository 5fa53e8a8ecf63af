"""What a test can do with a running lab."""

import http.client
import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

import boto3
from botocore.utils import S3ExpressIdentityCache

from coffer_pytest.errors import LabError

# Healing may take two minutes.
ANSWER_SECONDS_MAX = 180


@dataclass(frozen=True)
class Fault:
    """An injected fault. In a `with` statement, it ends with the block."""

    number: int
    text: str
    _lab: "Lab" = field(repr=False, compare=False)

    def end(self) -> None:
        """Ends the fault unless it is over. Unlike `Lab.heal`, this does not wait for nodes to start again."""
        self._lab._ask("DELETE", f"faults/{self.number}")

    def __enter__(self) -> "Fault":
        return self

    def __exit__(self, *_: object) -> None:
        self.end()


class Lab:
    """The value of the fixture `coffer`."""

    def __init__(self, description: Mapping[str, Any]) -> None:
        self.endpoint: str = description["endpoint"]
        self.region: str = description["region"]
        self.access_key_id: str = description["accessKeyId"]
        self.secret_access_key: str = description["secretAccessKey"]
        self.zones: dict[str, str] = description["zones"]
        self.directory_bucket = f"lab--{next(iter(self.zones))}--x-s3"
        self._session: Any = None

    def __repr__(self) -> str:
        return f"<Coffer at {self.endpoint}>"

    def client(self, service: str = "s3", **options: Any) -> Any:
        """Returns a new boto3 client of the root user. The options are those of `boto3.client`."""
        # One session serves all tests, because each new one would read the services' models again.
        self._session = self._session or boto3.Session(self.access_key_id, self.secret_access_key, region_name=self.region)
        return self._session.client(service, **{"endpoint_url": self.endpoint, **options})

    def inject(self, fault: str) -> Fault:
        """Injects a fault such as `slow-down next 3 of PutObject`. A mistake raises ValueError with a suggestion."""
        __tracebackhide__ = True
        return self._fault(self._ask("POST", "faults", fault))

    def faults(self) -> list[Fault]:
        """Returns the active faults."""
        return [self._fault(fault) for fault in self._ask("GET", "faults")]

    def heal(self) -> None:
        """Ends all faults, and waits until all nodes serve requests."""
        self._ask("DELETE", "faults")

    def seed(self, number: int) -> None:
        """Seeds the choice of the requests that faults affect, and starts a new report."""
        self._ask("POST", f"report?seed={number:d}")

    def advance(self, time: timedelta = timedelta(), **parts: float) -> datetime:
        """Moves the store's clock forward by a timedelta or by its arguments, as in `advance(days=31)`, and returns the new time."""
        __tracebackhide__ = True
        milliseconds = (time + timedelta(**parts)) // timedelta(milliseconds=1)
        clock = self._ask("POST", f"clock?advance={milliseconds}ms")
        _forget_sessions()
        return datetime.fromisoformat(clock["now"])

    def now(self) -> datetime:
        """Returns the time on the store's clock."""
        return datetime.fromisoformat(self._ask("GET", "clock")["now"])

    def reset(self) -> None:
        """Ends all faults, and returns the store and its clock to their state after the start."""
        self._ask("POST", "reset")
        _forget_sessions()

    def _fault(self, described: Mapping[str, Any]) -> Fault:
        return Fault(described["number"], described["fault"], self)

    def _ask(self, method: str, page: str, body: str = "") -> Any:
        __tracebackhide__ = True
        # Unlike urllib, this client ignores the variables that name a proxy.
        connection = http.client.HTTPConnection(urlsplit(self.endpoint).netloc, timeout=ANSWER_SECONDS_MAX)
        try:
            connection.request(method, f"/-/lab/{page}", body.encode())
            answer = connection.getresponse()
            text = answer.read().decode().strip()
        except (OSError, http.client.HTTPException) as failure:
            raise LabError(f"the lab at {self.endpoint} does not answer: {failure}") from failure
        finally:
            connection.close()
        if answer.status != 200:
            raise ValueError(text) if answer.status == 400 else LabError(text)
        return json.loads(text) if text else None


def _forget_sessions() -> None:
    """Clients renew their sessions of directory buckets by the real clock, so they would go on using those that have ended."""
    getattr(S3ExpressIdentityCache.get_credentials, "cache_clear", lambda: None)()
