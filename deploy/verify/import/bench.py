#!/usr/bin/env python3
"""Copies the same bucket from MinIO to Coffer with coffer import, mc mirror and rclone sync, in turns."""

import argparse
import os
import statistics
import subprocess
import sys
import time

import stubs
from servers import COFFER, Server, Site, require, site

WORKERS = "32"


def run(variables: dict[str, str], *command: str) -> str:
    done = subprocess.run(command, env=variables, text=True, capture_output=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
    return done.stdout


def compare(here: Site, loads: list[tuple[str, int, int]], rounds: int) -> None:
    minio, coffer = here.minio(), here.coffer()
    variables = here.clients(minio, coffer)
    for bucket, count, size in loads:
        files = here.folder / bucket
        files.mkdir()
        for number in range(count):
            (files / f"{number:07}").write_bytes(os.urandom(size))
        run(variables, "mc", "mb", f"old/{bucket}")
        run(variables, "mc", "mirror", "--quiet", str(files), f"old/{bucket}")
        tools = {
            "coffer import": [COFFER, "import", "--from", minio.url, "--bucket", bucket],
            "mc mirror": ["mc", "mirror", "--quiet", f"old/{bucket}", f"new/{bucket}"],
            "rclone sync": ["rclone", "sync", "--transfers", WORKERS, "--checkers", WORKERS, f"old:{bucket}", f"new:{bucket}"],
        }
        seconds: dict[str, list[float]] = {name: [] for name in tools}
        # The first turn only warms both servers up. Each round begins with another tool.
        turns = ["coffer import"] + [[*tools][(first + each) % len(tools)] for first in range(rounds) for each in range(len(tools))]
        for number, name in enumerate(turns):
            run(variables, "mc", "mb", f"new/{bucket}")
            os.sync()
            start = time.monotonic()
            run(variables, *tools[name])
            seconds[name] += [time.monotonic() - start] if number > 0 else []
            if run(variables, "mc", "ls", f"new/{bucket}").count("\n") != count:
                sys.exit(f"{name} did not copy all objects")
            run(variables, "mc", "rb", "--force", f"new/{bucket}")
        own = statistics.median(seconds["coffer import"])
        for name, times in seconds.items():
            median = statistics.median(times)
            rates = f"{count / median:,.0f} objects/s, {count * size / median / 2**20:,.0f} MiB/s"
            print(
                f"{count} x {size} bytes, {name}: {median:.1f} s ({min(times):.1f} to {max(times):.1f}), {rates};",
                f"import is {median / own:.2f}x as fast",
                flush=True,
            )


def memory(here: Site, count: int) -> None:
    """A heap that grew with the objects would not fit."""
    source = Server(here.folder, port=stubs.serve(stubs.source(count)))
    variables = here.clients(source, Server(here.folder, port=stubs.serve(stubs.target)))
    variables["COFFER_JAVA_OPTS"] = "-Xmx48m " + variables.get("COFFER_JAVA_OPTS", "")
    sizes = []
    with subprocess.Popen([COFFER, "import", "--from", source.url, "--bucket", "many"], env=variables) as process:
        while process.poll() is None:
            with open(f"/proc/{process.pid}/statm") as figures:
                sizes.append(int(figures.read().split()[1]) * os.sysconf("SC_PAGE_SIZE") >> 20)
            time.sleep(0.5)
    if process.returncode != 0:
        sys.exit("coffer import failed")
    quarters = [max(sizes[: 1 + len(sizes) * quarter // 4]) for quarter in range(1, 5)]
    print(f"most resident MiB by the end of each quarter of the run: {quarters}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--small", type=int, default=20_000, help="objects of 4 KiB")
    parser.add_argument("--large", type=int, default=128, help="objects of 16 MiB")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--memory", type=int, metavar="OBJECTS", help="measures the importer's memory instead")
    options = parser.parse_args()
    with site() as here:
        if options.memory:
            memory(here, options.memory)
        else:
            require("minio", "mc", "rclone")
            loads = [("small", options.small, 4 << 10), ("large", options.large, 16 << 20)]
            compare(here, [load for load in loads if load[1] > 0], options.rounds)


if __name__ == "__main__":
    main()
