"""The files of each size that check-clients provides, and the steps that store them and read them back."""

import hashlib
import os
import subprocess
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from steps import step

PART_BYTES = 5 << 20
SAMPLES = sorted(Path(os.environ["SAMPLES"]).iterdir(), key=lambda file: int(file.name), reverse=True)


@contextmanager
def piped(file: Path) -> Iterator[IO[bytes]]:
    """Opens a file as a stream that a client can neither measure nor rewind."""
    with subprocess.Popen(["cat", file], stdout=subprocess.PIPE) as cat:
        assert cat.stdout
        yield cat.stdout


def pieces(file: Path) -> Iterator[bytes]:
    with file.open("rb") as source:
        while piece := source.read(1 << 20):
            yield piece


def digest(content: Iterable[bytes]) -> str:
    size, sha256 = 0, hashlib.sha256()
    for piece in content:
        size += len(piece)
        sha256.update(piece)
    return f"{size} bytes with SHA-256 {sha256.hexdigest()}"


def round_trips(uploads: dict[str, Callable[[str, Path], object]], download: Callable[[str], Iterable[bytes]], at_once: int = 8) -> None:
    """Runs a step for each sample and each named way to upload it to a key. It passes if the download has the same bytes."""

    def round_trip(key: str, name: str, file: Path) -> str:
        uploads[name](key, file)
        return digest(download(key))

    with ThreadPoolExecutor(at_once) as pool:
        trips = {
            (name, file): pool.submit(round_trip, f"sizes/{number}/{file.name}", name, file)
            for file in SAMPLES
            for number, name in enumerate(uploads)
        }
        for (name, file), trip in trips.items():
            step(f"{name}, {file.name} bytes", trip.result, digest(pieces(file)))
