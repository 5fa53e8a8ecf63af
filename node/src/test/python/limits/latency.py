"""Another account's p99 while costly requests are sent without a pause, against its p99 alone."""

import statistics
import time
from typing import NamedTuple

from . import node

TIMES_MAX = 3
WARMING_SECONDS = 1.5
SECONDS = 3
PAUSE_SECONDS = 0.002


class Result(NamedTuple):
    p99: float
    name: str
    sent: int
    failed: int


def beside(name, send, senders):
    with node.senders(senders, send, again=True) as statuses:
        time.sleep(WARMING_SECONDS)
        with node.Neighbour(PAUSE_SECONDS) as neighbour:
            time.sleep(SECONDS)
    failed = len(neighbour.failures) + sum(status is None or status >= 500 and status != 503 for status in statuses)
    return Result(neighbour.p99, name, len(statuses), failed)


def measure(requests, senders):
    """The p99 alone, which is the median of measurements in between, and the results, worst first."""
    with node.Neighbour(0):
        time.sleep(10)
    alone, results = [], []
    for number, (name, send) in enumerate(requests):
        alone += [] if number % 10 else [beside("", None, 0).p99]
        results.append(beside(name, send(), senders))
    return statistics.median(alone), sorted(results, reverse=True)


def report(alone, results):
    lines = [f"{result.p99 * 1000:8.1f} {result.p99 / alone:6.1f} {result.sent:6}  {result.name[:150]}" for result in results]
    return "\n".join([f"Alone, the p99 is {alone * 1000:.1f} ms.", "p99 (ms)  times   sent  beside", *lines])


def misses(alone, results):
    return [result.name for result in results if result.p99 > TIMES_MAX * alone or result.failed]
