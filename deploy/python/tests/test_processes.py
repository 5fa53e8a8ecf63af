"""Runs of pytest in other processes, each with labs of its own."""

import contextlib
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest

WAITING = """
import os, pathlib, time

def test_waits(coffer):
    coffer.inject("node-paused z1n1")
    if os.fork() == 0:
        # This child outlives pytest, and must not keep the lab alive.
        while pathlib.Path("test_run.py").exists():
            time.sleep(0.1)
        os._exit(0)
    pathlib.Path("ready").touch()
    time.sleep(600)
"""


def start(folder, source, *options):
    (folder / "test_run.py").write_text(source)
    (folder / "tmp").mkdir()
    variables = {**os.environ, "RUN_OF_TEST": str(folder), "JAVA_TOOL_OPTIONS": f"-Djava.io.tmpdir={folder}/tmp"}
    command = [sys.executable, "-m", "pytest", "-q", *options]
    return subprocess.Popen(command, cwd=folder, env=variables, stdout=subprocess.PIPE, text=True)


def jvms(folder):
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "exe").readlink().name == "java" and f"RUN_OF_TEST={folder}\0".encode() in (process / "environ").read_bytes():
                found.append(process.name)
    return found


def wait_until(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def left_over(folder):
    return jvms(folder) + list((folder / "tmp").glob("coffer-lab*"))


@pytest.mark.parametrize("moment", ["start", "test"])
def test_nothing_outlives_a_killed_pytest(tmp_path, moment):
    with start(tmp_path, WAITING) as run:
        try:
            wait_until(lambda: len(jvms(tmp_path)) >= 2 if moment == "start" else (tmp_path / "ready").exists())
            assert any((tmp_path / "tmp").glob("coffer-lab*"))
            run.send_signal(signal.SIGKILL)
            wait_until(lambda: not left_over(tmp_path))
        finally:
            run.kill()
            (tmp_path / "test_run.py").unlink()


def test_each_worker_has_its_own_lab(tmp_path):
    source = """
import pytest

@pytest.mark.parametrize("number", range(12))
def test_alone(coffer, number):
    s3 = coffer.client()
    s3.create_bucket(Bucket=f"bucket-{number}")
    assert [bucket["Name"] for bucket in s3.list_buckets()["Buckets"]] == [f"bucket-{number}"]
"""
    run = start(tmp_path, source, "-n", "2")
    assert "12 passed" in run.communicate()[0]
    assert left_over(tmp_path) == []


def test_mistakes_are_explained(tmp_path):
    source = """
import pytest

@pytest.mark.coffer(zone="use1-az4")
def test_argument(): pass

@pytest.mark.coffer(zone_ids=["Nonsense"])
def test_value(): pass

@pytest.mark.skip
@pytest.mark.coffer(zones=0)
def test_skipped(): pass
"""
    output = start(tmp_path, source).communicate()[0]
    assert "the marker coffer has no argument zone" in output
    assert "Nonsense is not a zone ID" in output
    assert "1 skipped, 2 errors" in output
