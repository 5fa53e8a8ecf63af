"""A session of Delta Lake: with a general purpose bucket at the node's endpoint, and with a directory bucket through the proxy."""

import os

import pyarrow
from deltalake import DeltaTable, write_deltalake
from steps import LAB_BUCKET, PROXIED, step

URI = f"s3://{LAB_BUCKET if PROXIED else 'deltalake'}/delta"
OPTIONS = {"aws_s3_express": "true"} if PROXIED else {}


def numbers(version: int | None = None) -> list[int]:
    return sorted(DeltaTable(URI, version=version, storage_options=OPTIONS).to_pyarrow_table()["number"].to_pylist())


def appended(rows: list[int]) -> list[int]:
    write_deltalake(URI, pyarrow.table({"number": rows}), mode="append", storage_options=OPTIONS)
    return numbers()


def deleted() -> list[int]:
    DeltaTable(URI, storage_options=OPTIONS).delete("number = 2")
    return numbers()


def after_checkpoint() -> list[int]:
    DeltaTable(URI, storage_options=OPTIONS).create_checkpoint()
    return appended([4])


step("create", lambda: appended([1, 2]), [1, 2])
step("append", lambda: appended([3]), [1, 2, 3])
step("delete rows", deleted, [1, 3])
step("append after a checkpoint", after_checkpoint, [1, 3, 4])
step("read the first version", lambda: numbers(0), [1, 2])
# On a busy machine, the client's native threads may abort the process while Python shuts down.
os._exit(0)
