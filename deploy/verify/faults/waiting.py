"""Retries and parallel calls."""

import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor


class Failure(Exception):
    """A request or a step did not succeed. It may succeed later."""


class Violation(Exception):
    """The cluster gave an answer that is wrong at any time, so it is never retried."""


def within[R](seconds: float, attempt: Callable[[], R], pause: float = 1) -> R:
    """Repeats an attempt until it succeeds. When the time is over, it raises the last failure. The pause doubles, up to a second."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            return attempt()
        except Failure as failure:
            if time.monotonic() > deadline:
                raise Failure(f"after {seconds:g} s, {failure}") from failure
        time.sleep(min(pause, seconds / 2))
        pause = min(1, 2 * pause)


def succeeds(attempt: Callable[[], object]) -> bool:
    try:
        attempt()
    except Failure:
        return False
    return True


def in_parallel[T, R](call: Callable[[T], R], items: Iterable[T], threads: int = 16) -> list[R]:
    with ThreadPoolExecutor(threads) as pool:
        return list(pool.map(call, items))
