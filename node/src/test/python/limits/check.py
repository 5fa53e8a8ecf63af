"""Sends the input of a probe at its limit, just above and far above it, and compares the table with the manual."""

import http.client
import re
import time
from collections.abc import Callable
from typing import NamedTuple

from effects.inventory import excuse_problems
from effects.table import Proven
from model_walk.api import CONNECTION

from . import node, pages

# The node's CPU time for one request, with room for cold code and for other work of the node.
ACCEPTED_SECONDS_MAX = 15
REFUSED_SECONDS_MAX = 3
AT_ONCE = 8
# A small node may refuse a count for lack of memory, but not so early.
MEMORY_QUOTA = "bytes of memory"
FIT_MIN = 5000
# An input far above its limit may meet one of these first.
OUTER = "MaxMessageLengthExceeded|RequestHeaderSectionTooLarge|request target has more|request (was|is) too large|more than 1000 param"


class Size(NamedTuple):
    """A limit of one request.

    make: prepares the most costly input of a given size, and returns what sends it
    refusal: a pattern for the error, which names the cause
    number: which of the row's numbers is the limit
    fails: a pattern for the error at the limit, if no valid input is that large
    slack: by how much the node's count may differ from that of the probe
    far: how many times the limit is far above it
    heavy: whether several at once could endanger the node
    """

    make: Callable
    refusal: str
    number: int = 0
    fails: str | None = None
    slack: int = 0
    far: int = 20
    heavy: bool = False


class Count(NamedTuple):
    """A limit of what requests add up to.

    make: prepares an empty place, and returns what adds the thing with a given number
    present: returns how many things the place has at first
    """

    make: Callable
    refusal: str
    number: int = 0
    present: Callable = lambda: 0


class Tested(NamedTuple):
    """The test with this name covers a limit that is too costly to reach through a node."""

    test: str


class NoInput(NamedTuple):
    reason: str


def names(row, key):
    """A key of the table is the beginning of its rows' names if it ends with "*"."""
    return row.startswith(key[:-1]) if key.endswith("*") else row == key


def table_problems(rows, table):
    problems = [f"{row} is not in limits/table.py." for row in rows if not any(table[key] for key in table if names(row, key))]
    problems += [f"{key} is not in the manual." for key in table if not any(names(row, key) for row in rows)]
    tests = [Proven("", entry.test) for entries in table.values() for entry in entries if isinstance(entry, Tested)]
    return problems + excuse_problems(tests)


def probes(rows, table):
    """The name, the probe and the manual's number of each limit."""
    for row, limit in rows.items():
        for probe in (entry for key in table if names(row, key) for entry in table[key] if isinstance(entry, Size | Count)):
            yield f"{row} [{probe.make.__name__}]", probe, pages.numbers(limit)[probe.number]


def problems(probe, limit, neighbour=None):
    try:
        with node.Neighbour(0.05, neighbour) as beside:
            found = list((size_problems if isinstance(probe, Size) else count_problems)(probe, limit))
    except (OSError, http.client.HTTPException) as failure:
        CONNECTION.close()
        return [f"The node does not answer: {failure!r}"]
    return found + [f"Another account gets {failure}" for failure in beside.failures]


def size_problems(probe, limit):
    yield from answer_problems(limit - probe.slack, probe.make(limit - probe.slack), probe.fails, ACCEPTED_SECONDS_MAX, probe.refusal)
    yield from answer_problems(limit + probe.slack + 1, probe.make(limit + probe.slack + 1), probe.refusal, REFUSED_SECONDS_MAX)
    yield from answer_problems(limit * probe.far, probe.make(limit * probe.far), f"{probe.refusal}|{OUTER}", REFUSED_SECONDS_MAX)


def count_problems(probe, limit):
    add = probe.make()
    for number in range(probe.present() + 1, limit + 1):
        if (reply := add(number)).status >= 300:
            if 400 <= reply.status < 500 and MEMORY_QUOTA in reply.body and number > FIT_MIN:
                print(f"{probe.make.__name__}: {number - 1} of {limit} fit into the quota of memory.")
            else:
                yield f"{number} gets {shown(reply)}"
            return
    yield from answer_problems(limit + 1, lambda: add(limit + 1), probe.refusal, REFUSED_SECONDS_MAX)


def answer_problems(size, send, error, seconds_max, not_error=None):
    before = node.cpu_seconds()
    reply = send()
    seconds = node.cpu_seconds() - before
    expected = 400 <= reply.status < 500 and re.search(error, reply.body) if error else reply.status < 300
    if not expected or error and not_error and re.search(not_error, reply.body):
        yield f"{size} gets {shown(reply)}"
    if seconds > seconds_max:
        yield f"{size} takes more than {seconds_max} s of CPU."


def crowd_problems(probe, limit):
    """Some of the requests may be told to slow down."""
    reader = node.unpaced_neighbour()
    with node.senders(AT_ONCE, probe.make(limit - probe.slack), again=False) as statuses, reader as beside:
        while node.FORK.active_children():
            time.sleep(0.01)
    return ([f"One of {AT_ONCE} at once gets {status}" for status in set(statuses) if status is None or status >= 500 and status != 503]
            + [f"Beside {AT_ONCE} at once, a reader gets {failure}" for failure in beside.failures])


def shown(reply):
    return f"{reply.status} {re.sub(r'<[?].*?>\s*', '', reply.body)[:400]}".strip()
