"""Controls the library io_errors.c in another process."""

import contextlib
import ctypes
import enum
import mmap
from collections.abc import Iterator
from pathlib import Path


class Mode(enum.IntEnum):
    OFF, READ, WRITE, FLUSH, TRACE = range(5)


class Control(ctypes.Structure):
    _fields_ = [*((name, ctypes.c_int64) for name in ("mode", "errors", "device", "inode", "offset")), ("path", ctypes.c_char * 4096)]


Trace = set[tuple[Mode, Path]]


class IoErrors:
    def __init__(self, file: Path) -> None:
        self.file = file
        file.write_bytes(bytes(Control()))
        with file.open("r+b") as opened:
            self.control = Control.from_buffer(mmap.mmap(opened.fileno(), 0))

    def fail_reads(self, file: Path, block_offset: int) -> None:
        """Makes one block unreadable until it is written."""
        status = file.stat()
        self.control.device, self.control.inode, self.control.offset = status.st_dev, status.st_ino, block_offset
        self.begin(Mode.READ, file)

    def begin(self, mode: Mode, path: Path) -> None:
        self.control.errors, self.control.path = 0, bytes(path)
        self.control.mode = mode

    def end(self) -> None:
        self.control.mode = Mode.OFF

    def count(self) -> int:
        """Returns how many calls have failed since the last fault began."""
        return int(self.control.errors)

    @contextlib.contextmanager
    def traced(self) -> Iterator[Trace]:
        """Yields a set that, after the block, has the writes and flushes that were made in it."""
        trace: Trace = set()
        lines = self.file.with_suffix(".trace")
        lines.write_text("")
        self.begin(Mode.TRACE, lines)
        try:
            yield trace
        finally:
            self.end()
        trace.update((Mode(int(line[0])), Path(line[2:])) for line in set(lines.read_text().splitlines()))
