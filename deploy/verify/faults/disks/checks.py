"""The checks of every cell. Each message begins with the name of its check."""

import re
from collections.abc import Callable
from functools import partial
from typing import Any, TypeVar

from client import Refusal
from waiting import Failure, Violation, succeeds, within
from workload import BUCKET

from disks.cells import Loss, Topology
from disks.contents import EARLIER_SIZE, Contents, Object
from disks.store import LOST_DISKS, Store

R = TypeVar("R")


class RecoveryAdvised(Exception):
    """The status tells the operator to run `coffer recover`, so there is nothing to wait for."""


class Checks:
    def __init__(self, store: Store, contents: Contents, timeout: float) -> None:
        self.store, self.contents, self.timeout = store, contents, timeout
        self.allowed_loss = Loss()
        self.may_recover = False
        # What `coffer recover` or `coffer restore --skip-damaged` has printed, if one was needed.
        self.salvage_report: str | None = None
        self.unreadable: dict[Object, str] = {}

    def eventually(self, check: str, attempt: Callable[[], R]) -> R:
        def supervised() -> R:
            self.store.start_if_exited()
            try:
                return attempt()
            except Failure:
                if self.may_recover and any("coffer recover" in str(condition["next"]) for condition in self.conditions()):
                    raise RecoveryAdvised from None
                raise

        try:
            return within(self.timeout, supervised, pause=0.05)
        except Failure as failure:
            raise Failure(f"{check}: {failure}") from failure

    def serves_or_recovers(self) -> None:
        try:
            self.serves()
        except (Failure, RecoveryAdvised):
            if not self.may_recover:
                raise
            self.may_recover = False
            self.salvage_report = self.store.recover().output
            self.serves()

    def serves(self) -> None:
        self.store.start()
        self.read_all()
        # This stands in for the scrub, which would find the same damage within its period.
        findings = self.eventually("status", self.store.client.deep_check)
        try:
            self.eventually("writes", self.write)
            self.eventually("loss", self.require_bounded_loss)
        except Failure as failure:
            if self.salvage_report is None and succeeds(self.require_health):
                raise Violation(f"status: it shows nothing, despite {failure}") from failure
            raise
        self.nothing_is_revived()
        self.listing_is_complete()
        try:
            self.eventually("status" if self.unreadable else "healing", partial(self.require_settled, bool(findings)))
        except Failure as failure:
            if self.unreadable:
                # Nothing tells the operator of the loss, so nobody would run `coffer recover`.
                raise Violation(str(failure)) from failure
            raise

    def reads(self, check: str) -> None:
        self.read_all()
        self.eventually(check, self.require_bounded_loss)
        self.nothing_is_revived()

    def writes_or_says_so(self, sizes: tuple[int, ...]) -> None:
        def attempt() -> None:
            try:
                self.write(sizes)
            except Failure as failure:
                if succeeds(self.require_health):
                    raise Failure(f"it shows nothing, despite {failure}") from failure

        self.eventually("status", attempt)

    def write(self, sizes: tuple[int, ...] = (100, 20_000, 140_000)) -> None:
        bucket = BUCKET
        if self.salvage_report is not None and self.unreadable:
            # The bucket itself may be among the losses.
            bucket = f"/salvaged-{self.contents.write_count}"
            self.store.client.s3("PUT", bucket)
        self.contents.write(self.store.client, sizes, bucket)

    def read_all(self) -> None:
        self.unreadable = dict.fromkeys(self.contents.objects.values(), "not read yet")
        self.read_remaining()

    def read_remaining(self) -> None:
        for stored in list(self.unreadable):
            try:
                content = self.store.client.s3("GET", stored.path, key=stored.reader)
            except Failure as failure:
                if isinstance(failure, Refusal) and failure.status == 404 and self.salvage_report is None:
                    raise Violation(f"answers: {failure}") from failure
                self.unreadable[stored] = str(failure)
                if not succeeds(partial(self.store.client.page, "ready")):
                    # Each further request could wait for its timeout.
                    return
            else:
                if content == stored.content():
                    del self.unreadable[stored]
                elif content == Object(stored.path, EARLIER_SIZE).content() and self.was_reported(stored.path[1:]):
                    self.unreadable[stored] = f"{stored.path}, which has its earlier content"
                else:
                    raise Violation(f"answers: {stored.path} has wrong bytes")

    def was_reported(self, subject: str) -> bool:
        return subject in (self.salvage_report or "")

    def require_bounded_loss(self) -> None:
        self.read_remaining()
        if not self.allowed_loss.covers([stored.form() for stored in self.unreadable]):
            first = next(iter(self.unreadable.values()))
            raise Failure(f"{len(self.unreadable)} of {len(self.contents.objects)} objects are unreadable, such as {first}")

    def nothing_is_revived(self) -> None:
        lost = {stored.path for stored in self.unreadable}
        for request in self.contents.forbidden:
            # S3 acknowledges the deletion of an object that does not exist.
            if self.was_reported(request.subject) or (request.method == "DELETE" and request.path.partition("?")[0] in lost):
                continue
            if succeeds(partial(self.store.client.s3, request.method, request.path, key=request.key)):
                raise Violation(f"revival: {request.method} {request.path} succeeds, so a change to {request.subject} is forgotten")

    def listing_is_complete(self) -> None:
        """A listing may fail where rows are lost, but it must not leave out an object that exists."""
        request = partial(self.store.client.s3, "GET", BUCKET)
        if self.unreadable and not succeeds(request):
            return
        listed = {f"{BUCKET}/{key}" for key in re.findall("<Key>([^<]*)<", self.eventually("loss", request).decode())}
        for path, stored in self.contents.objects.items():
            if path.startswith(f"{BUCKET}/") and path not in listed and stored not in self.unreadable:
                raise Violation(f"answers: the listing lacks {path}")

    def require_settled(self, had_findings: bool) -> None:
        """Either the store has healed, or it names what it has lost."""
        self.read_remaining()
        if not self.unreadable:
            self.require_health()
            if had_findings and (findings := self.new_findings()):
                raise Failure(f"the deep check still finds {findings[0]}")
        elif self.salvage_report is None:
            named = {f"/{finding['bucket']}/{finding['key']}" for finding in self.new_findings() if "key" in finding}
            if unnamed := [stored.path for stored in self.unreadable if stored.path not in named]:
                raise Failure(f"the deep check does not name {unnamed[0]}, which is unreadable")
            if not any(condition["severity"] == "ERROR" for condition in self.conditions()):
                raise Failure(f"it shows no error, although {len(self.unreadable)} objects are unreadable")

    def new_findings(self) -> list[Any]:
        findings = self.store.client.deep_check()
        return [finding for finding in findings if self.store.topology != Topology.DEGRADED or "badPieces" not in finding]

    def require_health(self) -> None:
        if conditions := self.conditions():
            raise Failure("; ".join(f"{condition['name']} ({condition['summary']})" for condition in conditions))

    def conditions(self) -> list[Any]:
        """Returns the conditions that make the store unhealthy, apart from those that it would have without the damage."""
        conditions = self.store.client.status()["conditions"]
        return [condition for condition in conditions if condition["severity"] != "INFO" and not self.is_expected(condition)]

    def is_expected(self, condition: Any) -> bool:
        match condition["name"]:
            case "BLOBS_DEGRADED" | "BLOBS_AT_RISK":
                return self.store.topology == Topology.DEGRADED
            case "DRIVES_OUT_OF_SERVICE":
                return self.store.topology == Topology.DEGRADED and int(condition["count"]) == len(LOST_DISKS)
            case "SWEEP_PAUSED":
                return self.salvage_report is not None
        return False
