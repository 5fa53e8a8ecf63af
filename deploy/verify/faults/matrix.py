"""Tries each network fault, frozen disk and way to leave a cluster on three real nodes, with the same checks in every cell."""

import argparse
import contextlib
import fnmatch
import logging
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import kernel
from cells import Cell, all_cells
from checks import Checks
from cluster import UNIX_GROUPS, Cluster, prepare_environment
from trial import Trial
from waiting import Failure, Violation
from workload import create_buckets

CHECKOUT = Path(__file__).resolve().parents[3]


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="check-faults", description=__doc__)
    add = parser.add_argument
    add("patterns", nargs="*", default=["*"], metavar="CELL", help="names, or patterns such as 'frozen-*', in the order to run them")
    add("--list", action="store_true", help="prints the names of the cells, and runs none")
    add("--checkout", type=Path, default=CHECKOUT, metavar="DIR", help="the checkout whose nodes are tested (default: this one)")
    add("--drives", type=int, choices=[1, 2, 3], default=2, help="drives of each node, with its data folder (default: 2)")
    add("--hold", type=float, default=0, metavar="SECONDS", help="how long each fault lasts before the keys are revoked (default: 0)")
    add("--out", type=Path, default=CHECKOUT / "target/faults", metavar="DIR", help="folder for logs (default: target/faults)")
    add("--all-logs", action="store_true", help="also keeps the logs of cells that pass")
    options = parser.parse_args()
    if not 0 <= options.hold <= 3600:
        parser.error("--hold must be from 0 to 3600")
    return options


def select(cells: list[Cell], patterns: list[str]) -> list[Cell]:
    selected: dict[str, Cell] = {}
    for pattern in patterns:
        matches = {cell.name: cell for cell in cells if fnmatch.fnmatchcase(cell.name, pattern)}
        if not matches:
            raise Failure(f"no cell matches {pattern}; --list prints their names")
        selected |= matches
    return list(selected.values())


def built_launcher(checkout: Path) -> Path:
    launcher = checkout.resolve() / "deploy/bin/coffer"
    if not launcher.is_file():
        raise Failure(f"{checkout} is not a checkout of Coffer")
    # The launcher builds if that is due, which needs the machine's network.
    if subprocess.run([launcher, "version"], stdout=subprocess.DEVNULL).returncode != 0:
        raise Failure(f"{launcher} does not run")
    return launcher


def form(cluster: Cluster, logs: Path) -> None:
    try:
        cluster.form()
        Checks(cluster).health_returns()
        create_buckets(cluster.members[0])
        cluster.save()
    except (Failure, Violation) as failure:
        cluster.move_logs(logs)
        raise Failure(f"the cluster did not form: {failure} (logs: {logs})") from failure


def passes(cell: Cell, cluster: Cluster, options: argparse.Namespace, logs: Path) -> bool:
    began = time.monotonic()
    checks = Checks(cluster)
    trial = Trial(cell, checks, options.hold)
    trial.run()
    resumed = "-" if checks.resume_seconds is None else f"{checks.resume_seconds:.1f} s"
    result = "FAILED" if trial.failures else "ok"
    print_row(cell.name, result, resumed, trial.stopped_role, f"{time.monotonic() - began:.0f} s", trial.evidence)
    for name, failure in trial.failures.items():
        print(f"    {name}: {failure}", flush=True)
    if not trial.left_cluster_intact():
        cluster.close()
    cluster.move_logs(logs if trial.failures or options.all_logs else None)
    if trial.failures:
        print(f"    logs: {logs}", flush=True)
    return not trial.failures


def print_row(cell: str, result: str, resumed: str, stopped: str, took: str, evidence: str) -> None:
    print(f"{cell:41} {result:6} {resumed:>7}  {stopped:8} {took:>6}  {evidence}", flush=True)


def run(cells: list[Cell], options: argparse.Namespace) -> int:
    if os.geteuid() != 0:
        raise Failure("only root can mount and freeze file systems")
    if missing := [program for program in kernel.PROGRAMS if not shutil.which(program)]:
        raise Failure("not installed: " + ", ".join(missing))
    launcher = built_launcher(options.checkout)
    logs = options.out.resolve() / time.strftime("%Y%m%d-%H%M%S")
    prepare_environment()
    kernel.isolate(UNIX_GROUPS)
    with (
        tempfile.TemporaryDirectory(prefix="coffer-faults-") as folder,
        contextlib.closing(Cluster(launcher, Path(folder), options.drives)) as cluster,
    ):
        os.environ["COFFER_HOST_FOLDER"] = str(cluster.folder / "host")
        logging.basicConfig(filename=cluster.folder / "checks.log", level=logging.INFO, format="%(asctime)s %(message)s")
        form(cluster, logs)
        print_row("CELL", "RESULT", "RESUMED", "STOPPED", "TOOK", "FAULT")
        passed = sum(passes(cell, cluster, options, logs / cell.name) for cell in cells)
    print(f"check-faults: {passed} of {len(cells)} cells passed")
    return 0 if passed == len(cells) else 1


def main() -> int:
    options = parse_options()
    for number in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    try:
        cells = select(list(all_cells(options.drives)), options.patterns)
        if options.list:
            print(*(cell.name for cell in cells), sep="\n")
            return 0
        return run(cells, options)
    except Failure as failure:
        print(f"check-faults: {failure}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("check-faults: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
