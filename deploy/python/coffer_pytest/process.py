"""The process of a lab. It ends when its standard input does, which also happens when this process is killed."""

import json
import os
import selectors
import subprocess
import tempfile
import weakref
from typing import Any

from coffer_pytest.errors import LabError
from coffer_pytest.installation import launcher
from coffer_pytest.options import Options

START_SECONDS_MAX = 600
STOP_SECONDS_MAX = 30
MESSAGE_BYTES_MAX = 4000

# Other variables of Coffer could name the drives, keys or cluster of a real store.
KEPT_VARIABLES = ("COFFER_BUCKETS", "COFFER_JAVA_OPTS", "COFFER_LOG_LEVEL")

_processes: "weakref.WeakSet[LabProcess]" = weakref.WeakSet()


class LabProcess:
    """A started lab. `description` is the JSON that it printed when it was ready."""

    def __init__(self, options: Options) -> None:
        variables = {name: value for name, value in os.environ.items() if _is_kept(name)}
        with tempfile.TemporaryFile() as messages:
            # In a session of its own, it outlives a signal to pytest's process group long enough to delete its folder.
            self._process = subprocess.Popen(
                [launcher(), "lab", "up", "--attached", *options.arguments()],
                bufsize=0,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=messages,
                env=variables,
                start_new_session=True,
            )
            _processes.add(self)
            line = b""
            try:
                line = self._first_line()
            finally:
                if not line:
                    self.close()
            if not line:
                messages.seek(max(0, messages.seek(0, os.SEEK_END) - MESSAGE_BYTES_MAX))
                reason = messages.read().decode(errors="replace").strip() or "it printed no reason"
                raise LabError(f"Coffer's lab did not start: {reason}")
        self.description: dict[str, Any] = json.loads(line)

    def _first_line(self) -> bytes:
        output = self._process.stdout
        assert output
        with selectors.DefaultSelector() as selector:
            selector.register(output, selectors.EVENT_READ)
            while selector.select(START_SECONDS_MAX):
                line = output.readline()
                # The JVM announces some options on its standard output.
                if not line or line.startswith(b"{"):
                    return line
        return b""

    def is_running(self) -> bool:
        return self._process.poll() is None

    def close(self) -> None:
        """Stops the lab, and waits until it has deleted its data."""
        self.release()
        try:
            self._process.wait(STOP_SECONDS_MAX)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()

    def release(self) -> None:
        """Closes this process's ends of the pipes to the lab."""
        for pipe in self._process.stdin, self._process.stdout:
            if pipe:
                pipe.close()


def _is_kept(name: str) -> bool:
    return name in KEPT_VARIABLES or not name.startswith(("AWS_", "COFFER_"))


def _release_all() -> None:
    for process in _processes:
        process.release()


# Otherwise a forked child of a test would keep the lab alive after pytest has gone.
os.register_at_fork(after_in_child=_release_all)
