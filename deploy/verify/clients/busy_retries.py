"""The retries of sessions with botocore. Its own would hide a broken connection or an internal error."""

from typing import Any

NO_RETRIES = {"total_max_attempts": 1}


def retry_when_busy(client: Any) -> None:
    """Repeats a request after status 503 alone, which a node that has just started may return on a busy machine."""

    def seconds_to_wait(response: Any, attempts: int, **_: object) -> int | None:
        return attempts if response and response[0].status_code == 503 and attempts < 5 else None

    client.meta.events.register_first("needs-retry.s3", seconds_to_wait)
