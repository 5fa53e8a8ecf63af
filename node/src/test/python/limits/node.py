"""What a test sees of the node beside its answers: its CPU time, and how another account is served."""

import contextlib
import functools
import http.client
import multiprocessing
import os
import pathlib
import threading
import time
from unittest import mock

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from model_walk.api import CONNECTION, ENDPOINT, GUEST, REGION, ROOT, s3

CONNECTION.timeout = 120
# So long after its last request, another account still brings the pace of documents.
COMPANY_SECONDS = 1
FORK = multiprocessing.get_context("fork")


@functools.cache
def clocks():
    """The files with the times of the process and of its compilers, which work whenever they like."""
    process = pathlib.Path("/proc", os.environ["COFFER_PID"])
    compilers = {}
    for task in process.glob("task/*"):
        with contextlib.suppress(OSError):
            compilers |= {task / "stat": 0} if "Compiler" in (task / "comm").read_text() else {}
    return process / "stat", compilers


def cpu_seconds():
    def seconds(file):
        return sum(map(int, file.read_text().rpartition(")")[2].split()[11:13])) / os.sysconf("SC_CLK_TCK")

    process, compilers = clocks()
    for file in compilers:
        # A compiler that has ended keeps its last time.
        with contextlib.suppress(OSError):
            compilers[file] = seconds(file)
    return seconds(process) - sum(compilers.values())


@functools.cache
def small_object(caller):
    bucket = caller.access_key.lower()
    for operation, members in [("CreateBucket", {}), ("PutObject", {"Key": "small", "Body": b"n" * 4096})]:
        assert s3.call(operation, {"Bucket": bucket, **members}, caller).code is None
    return f"/{bucket}/small"


class Neighbour(threading.Thread):
    """Another account, which reads a small object during a with block, and once more at its end."""

    def __init__(self, pause, path=None, caller=GUEST):
        super().__init__()
        self.pause, self.path, self.caller, self.ending = pause, path or small_object(caller), caller, threading.Event()
        self.seconds, self.failures = [], []

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *failure):
        self.ending.set()
        self.join()

    def run(self):
        with contextlib.closing(http.client.HTTPConnection(CONNECTION.host, CONNECTION.port, timeout=60)) as connection:
            last = False
            while not last and not self.failures:
                last = self.ending.wait(self.pause)
                self.read(connection)

    def read(self, connection):
        request = AWSRequest("GET", ENDPOINT + self.path)
        S3SigV4Auth(self.caller, "s3", REGION).add_auth(request)
        began = time.perf_counter()
        try:
            connection.request("GET", self.path, headers=dict(request.headers))
            response = connection.getresponse()
            body = response.read()
            self.failures += [] if response.status == 200 else [f"{response.status} {body[:200]!r}"]
        except (OSError, http.client.HTTPException) as failure:
            self.failures.append(repr(failure))
        self.seconds.append(time.perf_counter() - began)

    @property
    def p99(self):
        return sorted(self.seconds)[len(self.seconds) * 99 // 100]


def unpaced_neighbour():
    """A reader in the senders' own account. Beside another account their documents would be paced, which would spare the node."""
    return Neighbour(0.05, caller=ROOT)


@contextlib.contextmanager
def unread_answers():
    """In a with block, each request has a connection of its own, from which only the head of the answer is read."""
    with contextlib.ExitStack() as connections:
        def exchange(method, target, body, headers):
            connection = http.client.HTTPConnection(CONNECTION.host, CONNECTION.port, timeout=CONNECTION.timeout)
            connections.callback(connection.close)
            connection.request(method, target, body, headers)
            return {"status_code": connections.enter_context(connection.getresponse()).status, "headers": {}, "body": b""}

        with mock.patch("model_walk.api.exchange", exchange):
            yield


@contextlib.contextmanager
def senders(count, send, again):
    """Processes that send a request once, or again and again until the with block ends. Yields their statuses, complete at its end."""
    ending, statuses, pipes = FORK.Event(), [], [FORK.Pipe(duplex=False) for _ in range(count)]

    def run(pipe):
        CONNECTION.close()
        if again:
            # A real sender has a machine of its own. One that is only nice still keeps the CPU for a whole time slice.
            os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
        seen = [send().status]
        while again and not ending.is_set():
            seen.append(send().status)
        pipe.send(seen)

    processes = [FORK.Process(target=run, args=[writer]) for _, writer in pipes]
    for process, (_, writer) in zip(processes, pipes, strict=True):
        process.start()
        writer.close()
    try:
        yield statuses
    finally:
        ending.set()
        for process, (reader, _) in zip(processes, pipes, strict=True):
            with reader:
                try:
                    statuses += reader.recv()
                except EOFError:
                    statuses.append(None)
            process.join()
