"""A session of object_store with a directory bucket: without sessions at the node's endpoint, and in Express mode through the proxy."""

import os

from obstore.store import S3Store
from samples import pieces, round_trips
from steps import LAB_BUCKET, PROXIED, refused, step

LARGE = os.urandom(6_000_000)
store = S3Store(LAB_BUCKET if PROXIED else "obstore--zone1-az1--x-s3", s3_express=PROXIED)


def written(key: str, content: bytes) -> bool:
    store.put(key, content)
    return bytes(store.get(key).bytes()) == content


def keys() -> list[str]:
    return sorted(found["path"] for found in store.list("obstore").collect())


def deleted() -> list[str]:
    store.delete("obstore/large")
    return keys()


step("write and read", lambda: written("obstore/a b+ü", b"small"))
step("write and read in parts", lambda: written("obstore/large", LARGE))
step("range", lambda: bytes(store.get_range("obstore/large", start=5_000_000, end=5_500_000)) == LARGE[5_000_000:5_500_000])
refused("create of an existing key", lambda: store.put("obstore/a b+ü", b"other", mode="create"), "AlreadyExists")
step("list", keys, ["obstore/a b+ü", "obstore/large"])
step("delete", deleted, ["obstore/a b+ü"])
if not PROXIED:
    round_trips({"put of a file": store.put, "put of a stream": lambda key, file: store.put(key, pieces(file))}, store.get)
