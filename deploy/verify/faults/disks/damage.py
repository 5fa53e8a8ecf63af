"""The ways to damage a file."""

import enum
import logging
import os
from pathlib import Path

from disks.io_errors import IoErrors, Mode

BLOCK = 4096


class Damage(enum.StrEnum):
    FLIP = "flip"
    ZERO_FIRST = "zero-first"
    ZERO_MIDDLE = "zero-middle"
    ZERO_LAST = "zero-last"
    TRUNCATED = "truncated"
    MISSING = "missing"
    EIO_READ = "eio-read"
    EIO_WRITE = "eio-write"
    EIO_FLUSH = "eio-flush"

    def fails_writes(self) -> bool:
        return self in WRITE_ERRORS


WRITE_ERRORS = {Damage.EIO_WRITE: Mode.WRITE, Damage.EIO_FLUSH: Mode.FLUSH}


def used_blocks(content: bytes) -> list[int]:
    """Returns the offsets of the blocks that are not all zeros. Damage to preallocated space would test nothing."""
    return [offset for offset in range(0, len(content), BLOCK) if not bytes(BLOCK).startswith(content[offset : offset + BLOCK])]


def distinct_damages(content: bytes) -> list[Damage]:
    """Returns the damages that differ for a file with this content, apart from errors of writes and flushes."""
    zeroed = [Damage.ZERO_FIRST, Damage.ZERO_LAST, Damage.ZERO_MIDDLE][: len(used_blocks(content))]
    return [Damage.MISSING, Damage.FLIP, Damage.TRUNCATED, Damage.EIO_READ, *zeroed] if zeroed else [Damage.MISSING]


def apply(damage: Damage, file: Path, io_errors: IoErrors) -> bool:
    """Damages a file, and keeps its time of modification as a disk would. Returns False if it has no content to damage."""
    status, content = file.stat(), file.read_bytes()
    logging.info("STEP %s: %s, which has %d bytes", damage, file, len(content))
    if damage == Damage.MISSING:
        file.unlink()
        return True
    if not (blocks := used_blocks(content)):
        return False
    start = {Damage.ZERO_FIRST: blocks[0], Damage.ZERO_LAST: blocks[-1]}.get(damage, blocks[len(blocks) // 2])
    block = content[start : start + BLOCK]
    used_bytes = [start + index for index, byte in enumerate(block) if byte]
    middle = used_bytes[len(used_bytes) // 2]
    logging.info("the block begins at %d, and the middle of its content is at %d", start, middle)
    with file.open("r+b", buffering=0) as opened:
        match damage:
            case Damage.FLIP:
                os.pwrite(opened.fileno(), bytes([content[middle] ^ 1]), middle)
            case Damage.ZERO_FIRST | Damage.ZERO_MIDDLE | Damage.ZERO_LAST:
                os.pwrite(opened.fileno(), bytes(len(block)), start)
            case Damage.TRUNCATED:
                opened.truncate(middle)
            case Damage.EIO_READ:
                io_errors.fail_reads(file, start)
            case _:
                raise ValueError(f"{damage} applies to a kind, not to one file")
        os.utime(opened.fileno(), ns=(status.st_atime_ns, status.st_mtime_ns))
    return True
