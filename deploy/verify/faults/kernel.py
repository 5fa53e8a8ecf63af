"""The firewall and the file systems that make the faults. Each fault is tested before it counts as injected."""

import contextlib
import ctypes
import json
import os
import socket
import subprocess
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from waiting import Failure, in_parallel

Verdict = Literal["dropped", "rejected"]

PROGRAMS = ["fsfreeze", "ip", "mkfs.ext4", "mount", "nft", "setpriv", "umount"]
LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
OUTER_NETWORK = os.readlink("/proc/self/ns/net")
PROBE_ADDRESS = "127.0.0.99"
PROBE_SECONDS = 0.3


@dataclass(frozen=True)
class Link:
    """The connections that one node opens to one port of another. On loopback, only its Unix group identifies the caller."""

    caller_group: int
    host: str
    port: int


def run(*words: str | Path, stdin: str = "") -> str:
    command = " ".join(map(str, words))
    try:
        result = subprocess.run(words, input=stdin, capture_output=True, text=True, timeout=300)
    except subprocess.TimeoutExpired as timeout:
        raise Failure(f"{command} did not end") from timeout
    if result.returncode != 0:
        raise Failure(f"{command} exited with {result.returncode}: {result.stderr.strip()}")
    return result.stdout


def enter_namespaces() -> None:
    """Gives this process its own network and mounts, which the kernel removes when it ends. Call it before any thread starts."""
    if LIBC.unshare(CLONE_NEWNS | CLONE_NEWNET) != 0:
        raise Failure(f"cannot create namespaces: {os.strerror(ctypes.get_errno())}")
    run("mount", "--make-rprivate", "/")
    run("ip", "link", "set", "lo", "up")


def isolate(groups: range) -> None:
    """Enters new namespaces, with a firewall that can tell the Unix groups apart."""
    enter_namespaces()
    # The manual asks for this setting on every node.
    Path("/proc/sys/net/ipv4/tcp_retries2").write_text("6")
    # Packets are dropped on arrival, because the sender would be told of a drop on departure. So the connection carries the group.
    nft(
        "add table ip faults",
        "add chain ip faults departure { type filter hook output priority 0; }",
        "add chain ip faults arrival { type filter hook input priority 0; }",
        *(f"add rule ip faults departure ct direction original meta skgid {group} ct mark set {group}" for group in groups),
    )


def nft(*commands: str) -> None:
    if os.readlink("/proc/thread-self/ns/net") == OUTER_NETWORK:
        raise Failure("the firewall may be changed only in the run's own network namespace")
    run("nft", "--file", "-", stdin="\n".join(commands) + "\n")


@contextlib.contextmanager
def cut(links: list[Link], verdict: Verdict) -> Iterator[None]:
    """Blocks the links, including the connections that are open."""
    action = "drop" if verdict == "dropped" else "reject with tcp reset"
    rules = [f"add rule ip faults arrival ct mark {link.caller_group} ip daddr {link.host} tcp dport {link.port}" for link in links]
    nft(*(f"{rule} ip saddr != {PROBE_ADDRESS} counter" for rule in rules), *(f"{rule} {action}" for rule in rules))
    try:
        in_parallel(lambda link: require_cut(link, verdict), links)
        yield
    finally:
        nft("flush chain ip faults arrival")


def require_cut(link: Link, verdict: Verdict, seconds: float = PROBE_SECONDS) -> None:
    # A socket belongs to the file system group of the thread that creates it.
    own_group = LIBC.setfsgid(link.caller_group)
    try:
        socket.create_connection((link.host, link.port), seconds, (PROBE_ADDRESS, 0)).close()
        outcome = "accepted"
    except TimeoutError:
        outcome = "dropped"
    except ConnectionRefusedError:
        outcome = "rejected"
    finally:
        LIBC.setfsgid(own_group)
    if outcome != verdict:
        raise Failure(f"a connection to {link.host}:{link.port} was {outcome}, not {verdict}")


def blocked_packets() -> int:
    """Counts the packets of nodes that the current cut has blocked."""
    entries = json.loads(run("nft", "--json", "list chain ip faults arrival"))["nftables"]
    return sum(part["counter"]["packets"] for entry in entries if "rule" in entry for part in entry["rule"]["expr"] if "counter" in part)


@contextlib.contextmanager
def file_system(mount_point: Path) -> Iterator[None]:
    """Mounts a new ext4. Its image is sparse, and has no name, so it cannot outlive the run."""
    mount_point.mkdir(parents=True, exist_ok=True)
    image = mount_point.with_suffix(".img")
    try:
        run("mkfs.ext4", "-q", "-E", "lazy_itable_init=1,lazy_journal_init=1", image, "8G")
        run("mount", "-o", "loop,noinit_itable", image, mount_point)
    finally:
        image.unlink(missing_ok=True)
    try:
        yield
    finally:
        run("umount", "--lazy", mount_point)


@contextlib.contextmanager
def frozen(mount_point: Path) -> Iterator[None]:
    """Makes every write to a file system of this run wait."""
    if not mount_point.is_mount():
        raise Failure(f"{mount_point} is not a file system of its own")
    # A process that waits for a frozen file system cannot be killed. This shell thaws it when its input ends, even if the run is killed.
    script = 'trap "" HUP INT TERM PIPE; fsfreeze --freeze "$0" || exit; echo frozen; read -r _; fsfreeze --unfreeze "$0"'
    with subprocess.Popen(["sh", "-c", script, mount_point], stdin=subprocess.PIPE, stdout=subprocess.PIPE, process_group=0) as guard:
        if guard.stdout is None or not guard.stdout.readline():
            raise Failure(f"{mount_point} could not be frozen")
        with blocked_write(mount_point):
            yield


@contextlib.contextmanager
def blocked_write(folder: Path, seconds: float = PROBE_SECONDS) -> Iterator[None]:
    """Starts a write, and fails if it returns before the block ends."""
    # A blocked thread of this process would keep its pipes open after a kill, and so prevent the thaw.
    writer = subprocess.Popen(["touch", folder])
    waiter = threading.Thread(target=writer.wait, daemon=True)
    waiter.start()
    yield
    waiter.join(seconds)
    if not waiter.is_alive():
        raise Failure(f"a write to {folder} returned, so it was not frozen")
