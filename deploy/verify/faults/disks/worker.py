"""A process that runs one cell at a time. It has its own mounts and network, so all workers use the same paths and ports."""

import contextlib
import copy
import logging
import os
import shutil
import signal
import time
from dataclasses import dataclass
from functools import cache
from multiprocessing.util import Finalize
from pathlib import Path

import kernel
from waiting import Failure, Violation

from disks import template
from disks.cells import Cell, Topology
from disks.checks import Checks
from disks.contents import Contents
from disks.host import Host
from disks.store import Store, mount_empty
from disks.trial import Outcome, Trial

PR_SET_PDEATHSIG = 1
FILL_TIMEOUT_SECONDS = 120


@dataclass(frozen=True)
class Settings:
    checkout: Path
    folder: Path
    logs: Path
    timeout: float
    all_logs: bool
    short_lived: bool


@dataclass(frozen=True)
class Result:
    cell: Cell
    outcome: Outcome
    seconds: float
    detail: str


def end_with_parent() -> None:
    kernel.LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.SIG_DFL)


@cache
def own_host(settings: Settings) -> Host:
    kernel.enter_namespaces()
    mount_empty(settings.folder / "disks")
    host = Host(settings.checkout, settings.folder, settings.folder / "disks", settings.short_lived)
    Finalize(host, host.kill, exitpriority=0)
    logging.basicConfig(filename=host.log, level=logging.INFO, format="%(asctime)s %(message)s")
    return host


def new_store(settings: Settings, topology: Topology) -> Store:
    host = own_host(settings)
    os.truncate(host.log, 0)
    return Store(host, topology, settings.folder / "templates")


def prepare(settings: Settings, topology: Topology) -> tuple[Contents, set[Cell]]:
    store, contents = new_store(settings, topology), Contents()
    try:
        template.fill(Checks(store, contents, FILL_TIMEOUT_SECONDS))
        return contents, template.find_cells(Checks(store, copy.deepcopy(contents), FILL_TIMEOUT_SECONDS))
    except (Failure, Violation) as failure:
        store.host.kill()
        log = shutil.copy(store.host.log, settings.logs / f"{topology}.log")
        raise Failure(f"the topology {topology} fails without any damage: {failure} (log: {log})") from failure


def run(settings: Settings, cell: Cell, contents: Contents, deadline: float) -> Result | None:
    """Returns None if the time is over."""
    began = time.monotonic()
    if began > deadline:
        return None
    store = new_store(settings, cell.topology)
    checks = Checks(store, contents, settings.timeout)
    try:
        outcome = Trial(cell, checks).run()
        detail = f"{len(checks.unreadable)} of {len(contents.objects)} objects" if checks.unreadable else ""
        store.stop()
    except (Failure, Violation) as failure:
        outcome, detail = Outcome.FAILED, " ".join(str(failure).replace(f"{store.folder}/", "").split())
        logging.info("FAILED %s", detail)
        with contextlib.suppress(Failure):
            logging.info("status: %s", store.client.status())
        store.host.io_errors.end()
        try:
            store.stop()
        except (Failure, Violation):
            store.host.kill()
    store.host.io_errors.end()
    if outcome == Outcome.FAILED or settings.all_logs:
        shutil.copy(store.host.log, settings.logs / f"{cell.name.replace('/', '_')}.log")
    return Result(cell, outcome, time.monotonic() - began, detail)
