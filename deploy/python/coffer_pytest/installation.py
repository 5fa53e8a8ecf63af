"""The node and the Java runtime inside this package.

The JVM uses its ahead-of-time cache only if each jar has the modification time that it had when the cache was made. Installers
give files the time of the installation, so the wheel lists the original times, and the first start puts them back.
"""

import hashlib
import json
import os
import shutil
import tempfile
from pathlib import Path

BUNDLED = Path(__file__).parent / "coffer"
TIMES = "jar-times.json"


def launcher(bundled: Path = BUNDLED) -> Path:
    """Returns the command of an installation, if possible of one whose cache is valid."""
    for prepare in _in_place, _copy:
        try:
            return prepare(bundled) / "bin/coffer"
        except (OSError, RuntimeError):
            continue
    # Without the cache a node works as well, but starts more slowly.
    return bundled / "bin/coffer"


def _in_place(folder: Path) -> Path:
    for name, seconds in json.loads((folder / TIMES).read_bytes()).items():
        if int((folder / name).stat().st_mtime) != seconds:
            os.utime(folder / name, (seconds, seconds))
    return folder


def _copy(bundled: Path) -> Path:
    """For an installation that is read-only or belongs to another user, copies the jars once into the user's cache."""
    build = hashlib.sha256(bytes(bundled) + (bundled / TIMES).read_bytes()).hexdigest()[:16]
    copies = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "coffer-pytest"
    if not (copies / build).exists():
        copies.mkdir(mode=0o700, parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=copies) as scratch:
            draft = Path(shutil.copytree(bundled, Path(scratch, build), copy_function=_copy_or_link, ignore=_manual))
            for folder, _, _ in os.walk(draft):
                os.chmod(folder, 0o700)
            (draft / "manual").symlink_to(bundled / "manual")
            try:
                draft.rename(copies / build)
            except OSError:
                # Another worker may have been faster.
                if not (copies / build).exists():
                    raise
    return _in_place(copies / build)


def _manual(_: str, names: list[str]) -> list[str]:
    return [name for name in names if name == "manual"]


def _copy_or_link(source: str, target: str) -> None:
    # The launcher finds its installation by its own real path.
    if source.endswith((".jar", "/bin/coffer")):
        shutil.copy(source, target)
    else:
        os.symlink(source, target)
