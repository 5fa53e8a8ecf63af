"""The JVM that runs the nodes and commands of one cell after another. It is replaced when it exits or hangs."""

import logging
import os
import re
import signal
import socket
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from waiting import Failure, Violation

from disks.io_errors import IoErrors

LAUNCHER = Path(__file__).with_name("node-host")
# It has the host folder, and is saved and loaded together with the disks of the store.
SYSTEM_DISK = "system"
LOG_LINE = re.compile(r"\d{4}-\d\d-\d\d[T ]|\t")


@dataclass(frozen=True)
class Exit:
    succeeded: bool
    output: str

    def require(self, check: str) -> str:
        if not self.succeeded:
            raise Failure(f"{check}: {self.output.rpartition('coffer: ')[2]}")
        return self.output


class Host:
    hang_seconds: float = 150

    def __init__(self, checkout: Path, compiled: Path, folder: Path, short_lived: bool = True) -> None:
        self.command = [str(LAUNCHER), "run", str(checkout), str(compiled), "short" if short_lived else "long"]
        self.folder = folder
        self.log = folder / "cell.log"
        self.log.touch()
        self.io_errors = IoErrors(folder / "io-errors")
        self.process: subprocess.Popen[bytes] | None = None

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def launch(self) -> None:
        # The JVM ends when this socket is closed, so it does not outlive a killed run.
        self.socket, other_end = socket.socketpair()
        self.socket.settimeout(self.hang_seconds)
        self.answers = self.socket.makefile()
        # The caller's settings, which may name real drives, must not reach the commands.
        allowed = ("PATH", "HOME", "JAVA_HOME", "COFFER_JAVA_HOME", "COFFER_JAVA_OPTS", "COFFER_LOG_LEVEL")
        environment = {name: os.environ[name] for name in allowed if name in os.environ} | {"IO_ERRORS": str(self.io_errors.file)}
        environment |= {"XDG_STATE_HOME": str(self.folder / SYSTEM_DISK), "COFFER_ROOT_KEY_SAVED": "true"}
        with other_end, self.log.open("a") as log:
            self.process = subprocess.Popen(self.command, stdin=other_end.fileno(), stdout=log, stderr=log, env=environment)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
            self.answers.close()
            self.socket.close()

    def coffer(self, *words: str) -> Exit:
        return self.call(["run", *words])

    def call(self, *requests: list[str]) -> Exit:
        """Makes requests of NodeHost.java at the same time, and waits for all of them."""
        if not self.is_running():
            self.launch()
        logging.info("STEP %s", "; ".join(map(" ".join, requests)))
        log_offset = self.log.stat().st_size
        try:
            self.socket.sendall("".join("\t".join(words) + "\n" for words in requests).encode())
            codes = {self.answers.readline().strip() for _ in requests}
        except TimeoutError as timeout:
            self.log_threads()
            self.kill()
            raise Violation(f"hang: {' '.join(requests[0][:2])} did not end within {self.hang_seconds} s") from timeout
        except ConnectionError:
            codes = {""}
        if "" in codes:
            self.kill()
            return Exit(False, "the JVM has exited")
        lines = self.log.read_bytes()[log_offset:].decode(errors="replace").splitlines()
        return Exit(codes == {"0"}, "\n".join(line for line in lines if not LOG_LINE.match(line)))

    def log_threads(self) -> None:
        if self.process:
            self.process.send_signal(signal.SIGQUIT)
            time.sleep(2)
