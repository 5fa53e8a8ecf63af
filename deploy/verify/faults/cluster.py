"""Three nodes, each a process with a file system for each drive. They are formed once, and then restored from a copy."""

import contextlib
import os
import shutil
import signal
import ssl
import subprocess
from collections.abc import Iterator
from pathlib import Path

import kernel
from client import ROOT, Client
from waiting import Failure, Violation, in_parallel, within

ZONE = "zone1-az1"
PORTS = {"calls": 7350, "raft": 7351, "pekko": 7352}
# The fourth node replaces one of the others in some cells.
UNIX_GROUPS = range(60001, 60005)
START_SECONDS = 240
# These nodes store little and live for minutes, so the optimizing compiler and the warm-up of ciphers would only take CPU time.
JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:CICompilerCount=2 -XX:ReservedCodeCacheSize=128m -Dcoffer.warming-rounds=0"


def prepare_environment() -> None:
    """Keeps the caller's settings, such as a configuration file with real drives, away from the nodes."""
    for name in list(os.environ):
        if name.startswith("COFFER_") and name not in ("COFFER_JAVA_HOME", "COFFER_JAVA_OPTS", "COFFER_LOG_LEVEL"):
            del os.environ[name]
    os.environ.setdefault("COFFER_JAVA_OPTS", JAVA_OPTIONS)
    os.environ.update(COFFER_BUILD="never", COFFER_ROOT_ACCESS_KEY_ID=ROOT.id, COFFER_ROOT_SECRET_ACCESS_KEY=ROOT.secret)
    os.environ["COFFER_SINGLE_NODE_ZONES"] = "true"
    os.environ["COFFER_SIMULATED_ZONES"] = "true"


class Node(Client):
    def __init__(self, cluster: Cluster, number: int) -> None:
        name = f"node{number}"
        self.disks = [cluster.folder / f"{name}-disk{disk + 1}" for disk in range(cluster.drive_count)]
        self.drives = [disk / "coffer" for disk in self.disks]
        super().__init__(name, 9000 + number, self.drives[0], cluster.trust)
        self.launcher = cluster.launcher
        self.host = f"127.0.1.{number}"
        self.unix_group = UNIX_GROUPS[number - 1]
        self.log = cluster.folder / f"{name}.log"
        self.id = ""
        self.process: subprocess.Popen[bytes] | None = None

    def place(self) -> list[str]:
        return [f"--data={self.data}", f"--zone={ZONE}", f"--cluster-host={self.host}"]

    def command(self, *words: str) -> list[str]:
        """Returns a command line that runs behind this node's firewall, as it would on the node's machine."""
        return ["setpriv", f"--regid={self.unix_group}", "--clear-groups", "--pdeathsig=KILL", str(self.launcher), *words]

    def start(self, *options: str) -> None:
        """Call this on the main thread: the kernel kills the node when the thread that started it ends."""
        drives = [f"--drive={drive}" for drive in self.drives[1:]]
        words = self.command("serve", "--tls", *self.place(), f"--port={self.port}", *drives, *options)
        with self.log.open("a") as log:
            self.process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def require_ready(self) -> None:
        if not self.is_running():
            raise Violation(f"{self.name} has exited: " + "".join(self.log.read_text(errors="replace").splitlines()[-1:]))
        self.page("ready")

    def await_start(self) -> None:
        within(START_SECONDS, self.require_ready)
        self.id = within(START_SECONDS, lambda: self.admin("GET", "nodes"))["self"]

    def send(self, number: signal.Signals) -> None:
        if self.process:
            self.process.send_signal(number)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        self.send(signal.SIGSTOP)
        try:
            yield
        finally:
            self.send(signal.SIGCONT)


class Cluster:
    def __init__(self, launcher: Path, folder: Path, drive_count: int) -> None:
        self.launcher, self.folder, self.drive_count = launcher, folder, drive_count
        self.trust = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.members: list[Node] = []
        self.removed: list[Node] = []
        self.join_options: list[str] = []
        self.resources = contextlib.ExitStack()

    def close(self) -> None:
        self.resources.close()
        self.members, self.removed = [], []

    def add_node(self) -> Node:
        """Adds a member with empty disks, which is not started yet."""
        node = Node(self, len(self.members) + len(self.removed) + 1)
        for disk in node.disks:
            self.resources.enter_context(kernel.file_system(disk))
        self.resources.callback(node.kill)
        self.members.append(node)
        return node

    def join(self, node: Node) -> None:
        node.start(f"--join={self.members[0].host}:{PORTS['calls']}", *self.join_options)

    def mark_removed(self, node: Node) -> None:
        self.members.remove(node)
        self.removed.append(node)

    def form(self) -> None:
        first, *others = [self.add_node() for _ in range(3)]
        printed = dict(line.split(" ", 1) for line in kernel.run(self.launcher, "init", *first.place()).splitlines() if " " in line)
        self.join_options = [f"--cluster-id={printed['cluster']}", f"--token={printed['token']}"]
        self.trust.load_verify_locations(first.data / "tls/ca.pem")
        first.start()
        first.await_start()
        for node in others:
            self.join(node)
        for node in others:
            node.await_start()

    def save(self) -> None:
        """Copies the drives while all nodes are paused. A restart would cost more than a whole cell."""
        with contextlib.ExitStack() as pauses:
            for node in self.members:
                pauses.enter_context(node.paused())
            drives = [drive for node in self.members for drive in node.drives]
            in_parallel(lambda drive: kernel.run("cp", "--archive", drive, drive.parent.with_suffix(".saved")), drives)

    def restore(self) -> None:
        self.close()
        for node in [self.add_node() for _ in range(3)]:
            for drive in node.drives:
                kernel.run("cp", "--archive", drive.parent.with_suffix(".saved"), drive)
            node.start()
        in_parallel(Node.await_start, self.members)

    def by_role(self) -> list[Node]:
        """Returns the region's leader, a node that leads neither the region nor the zone, and the third node."""
        leaders = {group["name"]: group["leader"] for group in self.members[0].status()["groups"]}
        nodes = sorted(self.members, key=lambda node: (node.id != leaders["region"], node.id in leaders.values()))
        if nodes[0].id != leaders["region"]:
            raise Failure("the region has no leader")
        return nodes

    def move_logs(self, destination: Path | None) -> None:
        """Empties all logs, which their writers keep open for appending. Without a destination, their content is discarded."""
        for log in self.folder.glob("*.log"):
            if destination and log.stat().st_size > 0:
                destination.mkdir(parents=True, exist_ok=True)
                shutil.copy(log, destination)
            os.truncate(log, 0)
