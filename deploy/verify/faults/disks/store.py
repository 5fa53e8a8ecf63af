"""The nodes and disks of one topology. Each disk is a file system in memory."""

import ctypes
import json
import logging
import os
import re
import ssl
from pathlib import Path
from typing import Any

import kernel
from client import ROOT, AccessKey, Client
from cluster import PORTS, ZONE
from waiting import Failure

from disks.cells import Topology
from disks.host import SYSTEM_DISK, Exit, Host

MNT_DETACH = 2
SIX_DISKS = ["data", "drive", "drive3", "drive4", "drive5", "drive6"]
DISKS = {
    Topology.ONE: ["data"],
    Topology.SIX: SIX_DISKS,
    Topology.DEGRADED: SIX_DISKS,
    Topology.CLUSTER: ["data", "data2", "data3"],
    Topology.BACKUP: ["data", "backup"],
}
LOST_DISKS = SIX_DISKS[-2:]


def mount_empty(folder: Path) -> None:
    """Mounts an empty file system in place of the one that is there. The process must have its own mount namespace."""
    folder.mkdir(exist_ok=True)
    kernel.LIBC.umount2(bytes(folder), MNT_DETACH)
    if kernel.LIBC.mount(b"tmpfs", bytes(folder), b"tmpfs", 0, b"size=8g,mode=700") != 0:
        raise Failure(f"cannot mount {folder}: {os.strerror(ctypes.get_errno())}")


class RootClient(Client):
    """Uses the credentials and the certificate authority that the first node has generated, so that their files are tested too."""

    def __init__(self, data: Path) -> None:
        super().__init__("client", 9001, data, ssl.create_default_context(cafile=data / "tls/ca.pem"))
        variables = dict(re.findall(r"(\w+)=(\S+)", (data / "root-credentials").read_text()))
        self.root = AccessKey(variables["AWS_ACCESS_KEY_ID"], variables["AWS_SECRET_ACCESS_KEY"])

    def request(self, method: str, path: str, body: bytes, headers: dict[str, str], service: str, key: AccessKey) -> bytes:
        return super().request(method, path, body, headers, service, self.root if key == ROOT else key)

    def deep_check(self) -> list[Any]:
        """Returns the findings of `coffer check --deep`."""
        answer = self.request("POST", "/-/admin/v1/check", b'{"deep":true}', {"content-type": "application/json"}, "coffer", ROOT)
        events = [json.loads(line) for line in answer.splitlines() if line.strip()]
        logging.info("deep check: %s", events)
        return [event for event in events if event.get("event") not in ("progress", "end") or event.get("badPieces")]

    def disconnect(self) -> None:
        while self.idle_connections:
            self.idle_connections.pop().close()


class Store:
    """The first node is the one that is damaged, and the one that gets all requests. A node is named after its data folder."""

    client: RootClient

    def __init__(self, host: Host, topology: Topology, templates: Path) -> None:
        self.host, self.topology, self.folder = host, topology, host.folder
        self.template = templates / topology
        self.disks = DISKS[topology]
        self.nodes = [disk for disk in self.disks if disk.startswith("data")]

    def folder_options(self, node: str = "data") -> list[str]:
        return [f"--data={self.folder / node}", *(f"--drive={self.folder / disk}" for disk in self.disks if disk.startswith("drive"))]

    def place_options(self, node: str) -> list[str]:
        address = [f"--zone={ZONE}", f"--cluster-host=127.0.1.{self.nodes.index(node) + 1}"]
        return self.folder_options(node) + (address if self.topology == Topology.CLUSTER else [])

    def start_request(self, node: str, *options: str) -> list[str]:
        return ["start", node, "--tls", f"--port={9001 + self.nodes.index(node)}", *self.place_options(node), *options]

    def create(self) -> None:
        self.erase(SYSTEM_DISK, *self.disks)
        if self.topology == Topology.CLUSTER:
            output = self.host.coffer("init", *self.place_options("data")).require("init")
            printed = dict(line.split(" ", 1) for line in output.splitlines() if " " in line)
            join = [f"--join=127.0.1.1:{PORTS['calls']}", f"--cluster-id={printed['cluster']}", f"--token={printed['token']}"]
            self.host.call(self.start_request("data")).require("start")
            self.host.call(*(self.start_request(node, *join) for node in self.nodes[1:])).require("start")
        self.start()
        self.client = RootClient(self.folder / "data")

    def save_template(self) -> None:
        self.template.mkdir(parents=True)
        kernel.run("cp", "--archive", "--sparse=always", *(self.folder / disk for disk in [SYSTEM_DISK, *self.disks]), self.template)

    def load_template(self) -> None:
        self.erase(SYSTEM_DISK, *self.disks)
        kernel.run("cp", "--archive", *(self.template / disk for disk in [SYSTEM_DISK, *self.disks]), self.folder)
        self.client = RootClient(self.template / "data")

    def erase(self, *disks: str) -> None:
        logging.info("STEP erase %s", ", ".join(disks))
        for disk in disks:
            mount_empty(self.folder / disk)

    def start(self) -> None:
        """Starts the nodes that are not running."""
        self.host.call(*map(self.start_request, self.nodes)).require("start")

    def start_if_exited(self) -> None:
        """A node may end its process, and rely on a service manager to start it again."""
        if not self.host.is_running():
            self.start()

    def stop(self, *nodes: str) -> None:
        """Stops these nodes, or all."""
        self.client.disconnect()
        if self.host.is_running():
            self.host.call(*(["stop", node] for node in nodes or self.nodes)).require("stop")

    def lose_redundancy(self, damaged_disk: str) -> None:
        """Takes away as much as a healthy store survives, so that it depends on the disk that was damaged."""
        if self.topology == Topology.CLUSTER:
            self.stop(self.nodes[-1])
        else:
            self.stop()
            self.erase(*[disk for disk in self.disks if disk != damaged_disk][:2])
            self.start()

    def recover(self) -> Exit:
        self.stop()
        return self.host.coffer("recover", *self.folder_options(), "--yes")

    def back_up(self) -> Exit:
        return self.host.coffer("backup", *self.folder_options(), f"--to={self.folder}/backup")

    def verify_backup(self) -> Exit:
        return self.host.coffer("backup", "verify", f"--to={self.folder}/backup", f"--root-key={self.template}/data/root-key")

    def restore_backup(self, *options: str) -> Exit:
        self.stop()
        self.erase("data")
        source = [f"--from={self.folder}/backup", f"--root-key={self.template}/data/root-key"]
        return self.host.coffer("restore", *source, *self.folder_options(), *options)
