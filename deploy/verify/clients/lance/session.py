"""A session of Lance. For a directory bucket it always uses AWS's host name, so it has one only through the proxy."""

import lance
import pyarrow
from steps import LAB_BUCKET, PROXIED, step

URI = f"s3://{LAB_BUCKET if PROXIED else 'lance'}/table.lance"


def numbers(version: int | None = None) -> list[int]:
    return sorted(lance.dataset(URI, version=version).to_table()["number"].to_pylist())


def written(mode: str, rows: list[int]) -> list[int]:
    lance.write_dataset(pyarrow.table({"number": rows}), URI, mode=mode)
    return numbers()


def deleted() -> list[int]:
    lance.dataset(URI).delete("number = 2")
    return numbers()


def compacted() -> tuple[int, list[int]]:
    lance.dataset(URI).optimize.compact_files()
    return len(lance.dataset(URI).get_fragments()), numbers()


step("create", lambda: written("create", [1, 2]), [1, 2])
step("append", lambda: written("append", [3]), [1, 2, 3])
step("delete rows", deleted, [1, 3])
step("compact", compacted, (1, [1, 3]))
step("read the first version", lambda: numbers(1), [1, 2])
