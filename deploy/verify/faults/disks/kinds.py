"""Sorts the files of a store into kinds. A kind is a path with # in place of each number, id and Raft group."""

import contextlib
import fnmatch
import json
import os
import re
from pathlib import Path

from disks.damage import used_blocks

VARIABLE = re.compile(r"(?<![A-Za-z])(?:[0-9a-f]{6,}(?:-[0-9a-f]{4,})*|\d+|region|zone(?:1-az1)?)(?![A-Za-z])|(?<=blobs/)[0-9a-f]{2}(?=/)")
# In the properties of a RocksDB table, the name of its column family follows the id. The group is the length of the name.
COLUMN_FAMILY = re.compile(rb"column\.family\.id.{2,6}?\x04(.)name", re.DOTALL)


def kind_of(path: str, content: bytes = b"") -> str:
    """The tables of each column family are a kind of their own, as in #.sst:default."""
    kind = re.sub(r"#(-+#)+", "#", VARIABLE.sub("#", path)).replace(" (deleted)", ":unlinked")
    if path.endswith(".sst") and (found := COLUMN_FAMILY.search(content)) and (length := ord(found[1])):
        return f"{kind}:{content[found.end() : found.end() + length].decode()}"
    return kind


def pattern_of(kind: str) -> str:
    """Returns a pattern for the paths that the kernel gives to open files of a kind."""
    return kind.replace("#", "*").replace(":unlinked", " (deleted)")


def largest_files(disk: Path) -> dict[str, tuple[Path, bytes]]:
    """Returns the largest file of each kind on a disk, with its content."""
    names = names_in_backup(disk)
    files = []
    for path in sorted(Path(folder, name) for folder, _, entries in os.walk(disk) for name in entries):
        # A running node may delete a file at any time.
        with contextlib.suppress(FileNotFoundError):
            if path.is_file():
                files.append((path, path.read_bytes()))
    files.sort(key=lambda file: (len(used_blocks(file[1])), len(file[1])))
    by_name = {f"{disk.name}/{names.get(path, path.relative_to(disk))}": (path, content) for path, content in files}
    by_kind = {kind_of(name, content): (path, content) for name, (path, content) in by_name.items()}
    # Damage to the newest table of the index can uncover older rows, which damage to the largest cannot.
    if newest := max(fnmatch.filter(by_name, "*/index/region/*.sst"), default=None):
        by_kind[f"{kind_of(newest)}:newest"] = by_name[newest]
    return by_kind


def names_in_backup(disk: Path) -> dict[Path, str]:
    """A backup stores the files of the index under random names. Its manifest has their own."""
    return {
        disk / file["stored"]: f"index/{group['name'].partition('/')[0]}/{file['name']}"
        for manifest in disk.glob("backups/*")
        for group in json.loads(manifest.read_text().splitlines()[0])["groups"]
        for file in group["files"]
    }
