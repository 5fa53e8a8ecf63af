"""Damages each kind of file of a store and its backup in each way, with the same checks in every cell."""

import argparse
import math
import multiprocessing
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import BrokenExecutor, Executor, ProcessPoolExecutor, as_completed
from functools import partial
from pathlib import Path

from waiting import Failure

from disks import worker
from disks.cells import Cell, Topology, select, shuffled, topologies_of
from disks.host import LAUNCHER
from disks.trial import Outcome
from disks.worker import Result, Settings

CHECKOUT = Path(__file__).resolve().parents[4]


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"{text} is not a whole number above 0")
    return int(text)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="check-disks", description=__doc__)
    add = parser.add_argument
    add("patterns", nargs="*", default=["*"], metavar="CELL", help="TOPOLOGY/MOMENT/DAMAGE/KIND, or patterns such as 'six/*/flip/*'")
    add("--list", action="store_true", help="fills the stores and prints the names of the cells, but runs none")
    add("--sample", type=positive, metavar="N", help="runs only the first N cells")
    add("--minutes", type=positive, default=math.inf, metavar="N", help="begins no cell after this time")
    add("--seed", type=int, default=1, metavar="N", help="decides the order of the cells (default: 1)")
    add("--resume", type=Path, metavar="FILE", help="leaves out the cells that have passed in this output of earlier runs")
    add("--jobs", type=positive, default=4, metavar="N", help="cells that run at the same time, each in its own JVM (default: 4)")
    add("--timeout", type=positive, default=60, metavar="SECONDS", help="how long a check waits for the store (default: 60)")
    add("--checkout", type=Path, default=CHECKOUT, metavar="DIR", help="the checkout whose nodes are tested (default: this one)")
    add("--out", type=Path, default=CHECKOUT / "target/disks", metavar="DIR", help="folder for logs (default: target/disks)")
    add("--all-logs", action="store_true", help="also keeps the logs of cells that pass")
    options = parser.parse_intermixed_args()
    for pattern in options.patterns:
        if not topologies_of([pattern]):
            parser.error(f"{pattern} must begin with */ or a topology: {', '.join(Topology)}")
    return options


def passed_cells(output: str) -> set[str]:
    rows = [line.split() for line in output.splitlines()]
    return {row[3] for row in rows if len(row) > 3 and row[0] in set(Outcome) - {Outcome.FAILED}}


def print_summary(cells: set[Cell], results: list[Result]) -> None:
    print(f"\n{'':9}", *(f"{title:>9}" for title in ("cells", "run", *Outcome)))
    for topology in Topology:
        if total := sum(cell.topology == topology for cell in cells):
            counts = Counter(result.outcome for result in results if result.cell.topology == topology)
            print(f"{topology:9}", *(f"{count:9}" for count in (total, counts.total(), *(counts[outcome] for outcome in Outcome))))


def run_cells(pool: Executor, settings: Settings, options: argparse.Namespace) -> int:
    deadline = time.monotonic() + 60 * options.minutes
    passed = passed_cells(options.resume.read_text()) if options.resume else set()
    topologies = topologies_of(options.patterns)
    prepared = list(pool.map(partial(worker.prepare, settings), topologies))
    contents = {topology: filled for topology, (filled, _) in zip(topologies, prepared, strict=True)}
    selected = select([cell for _, cells in prepared for cell in cells], options.patterns)
    cells = [cell for cell in shuffled(selected, options.seed) if cell.name not in passed][: options.sample]
    if options.list:
        print(*sorted(cell.name for cell in cells), sep="\n")
        return 0
    (settings.logs / "cells.txt").write_text("".join(f"{cell.name}\n" for cell in cells))
    print(f"check-disks: {len(cells)} cells; logs are in {settings.logs}", flush=True)
    results = []
    for future in as_completed([pool.submit(worker.run, settings, cell, contents[cell.topology], deadline) for cell in cells]):
        if result := future.result():
            results.append(result)
            print(f"{result.outcome:9} {result.seconds:3.0f} s  {result.cell.name}  {result.detail}".rstrip(), flush=True)
    print_summary(selected, results)
    if all(result.outcome == Outcome.UNREACHED for result in results):
        raise Failure("no damage was tried")
    return 1 if any(result.outcome == Outcome.FAILED for result in results) else 0


def run(options: argparse.Namespace) -> int:
    if os.geteuid() != 0:
        raise Failure("only root can mount file systems")
    if missing := [program for program in ("cc", "ip", "mount") if not shutil.which(program)]:
        raise Failure("not installed: " + ", ".join(missing))
    checkout = options.checkout.resolve()
    if not (checkout / "deploy/bin/coffer").is_file():
        raise Failure(f"{checkout} is not a checkout of Coffer")
    logs = options.out.resolve() / time.strftime("%Y%m%d-%H%M%S")
    logs.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="coffer-disks-") as folder:
        if subprocess.run([LAUNCHER, "build", checkout, folder]).returncode != 0:
            raise Failure(f"cannot build the node host for {checkout}")
        settings = Settings(checkout, Path(folder).resolve(), logs, options.timeout, options.all_logs, short_lived=bool(options.sample))
        with ProcessPoolExecutor(options.jobs, multiprocessing.get_context("fork"), worker.end_with_parent) as pool:
            try:
                return run_cells(pool, settings, options)
            except BaseException:
                # The pool would otherwise run all remaining cells before it closes.
                for process in multiprocessing.active_children():
                    process.kill()
                raise


def main() -> int:
    options = parse_options()
    for number in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    try:
        return run(options)
    except (Failure, OSError, BrokenExecutor) as failure:
        print(f"check-disks: {failure}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("check-disks: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
