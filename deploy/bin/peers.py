"""Starts Coffer and other S3 servers for bench-minio, bench-headline and bench-index, and measures them in turns.

All run in a network namespace of their own, since a distributed MinIO refuses loopback addresses. The scripts in deploy/verify/import start
their servers with the same functions, on loopback.
"""

import base64
import contextlib
import os
import secrets
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

BIN = Path(__file__).resolve().parent
PROGRAM = Path(sys.argv[0]).name
INSIDE = "BENCH_MINIO_NAMESPACE"
ADDRESS = "10.9.0.1"
COFFER_PORT, BEFORE_PORT, PEER_PORT = 9000, 9200, 9500
CERTIFICATE, KEY = "public.crt", "private.key"
WAIT_SECONDS_MAX = 1800


@dataclass(frozen=True)
class Shape:
    """The nodes of both servers, and the parity that Coffer chooses for them."""

    nodes: int
    drives: int
    parity: int


SHAPES = {"node": Shape(1, 6, 2), "cluster": Shape(3, 3, 4)}


@dataclass(frozen=True)
class Server:
    """A running server, with the folders of each node's drives, and with HTTPS that of its certificate."""

    name: str
    urls: list[str]
    drives: list[list[Path]]
    processes: list[subprocess.Popen[bytes]]
    certificates: Path | None


def issue_certificate(folder: Path) -> Path:
    """Fills a folder with a self-signed certificate, under the names that MinIO looks for."""
    (folder / "CAs").mkdir(parents=True)
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", KEY]
    names = ["-subj", "/CN=bench", "-addext", f"subjectAltName=IP:{ADDRESS}"]
    subprocess.run(["openssl", "req", "-x509", "-days", "365", *key, *names, "-out", CERTIFICATE], cwd=folder, check=True)
    shutil.copy(folder / CERTIFICATE, folder / "CAs")
    return folder


def wait_until(what: str, reached: Callable[[], bool]) -> None:
    deadline = time.monotonic() + WAIT_SECONDS_MAX
    while not reached():
        if time.monotonic() > deadline:
            sys.exit(f"{PROGRAM}: gave up waiting for {what}")
        time.sleep(0.2)


def wait_for_page(server: Server, node: int, path: str, text: str = "") -> None:
    url = server.urls[node] + path
    trust = ssl.create_default_context(cafile=server.certificates / CERTIFICATE) if server.certificates else None

    def answers() -> bool:
        if server.processes[node].poll() is not None:
            sys.exit(f"{PROGRAM}: the server of {url} has ended; see its log")
        try:
            with urllib.request.urlopen(url, timeout=5, context=trust) as answer:
                return text in answer.read().decode().replace(" ", "")
        except OSError:
            return False

    wait_until(url, answers)


@contextlib.contextmanager
def running(name: str, shape: Shape, port: int, folder: Path, certificates: Path | None) -> Iterator[Server]:
    drives = [[folder / f"{name}{node}" / f"d{drive}" for drive in range(shape.drives)] for node in range(shape.nodes)]
    scheme = "https" if certificates else "http"
    server = Server(name, [f"{scheme}://{ADDRESS}:{port + node}" for node in range(shape.nodes)], drives, [], certificates)
    try:
        yield server
    finally:
        for process in server.processes:
            process.kill()
            process.wait()
        for node in drives:
            shutil.rmtree(node[0].parent, ignore_errors=True)


def spawn(words: list[str], environment: dict[str, str], log: Path) -> subprocess.Popen[bytes]:
    with log.open("w") as output:
        return subprocess.Popen(words, stdout=output, stderr=output, env=os.environ | environment)


def launch(server: Server, words: list[str], environment: dict[str, str]) -> None:
    home = server.drives[len(server.processes)][0].parent
    home.mkdir(exist_ok=True)
    server.processes.append(spawn(words, environment, home.with_suffix(".log")))


def folders(drives: list[Path]) -> list[str]:
    return ["--data", str(drives[0]), *(f"--drive={drive}" for drive in drives[1:])]


def port_of(server: Server) -> int:
    return int(server.urls[0].rpartition(":")[2])


def place(server: Server, node: int) -> list[str]:
    """The nodes of a cluster go to three zones in turn."""
    words = [f"--zone=zone{node % 3 + 1}-az1"]
    if len(server.drives) > 1:
        words += [f"--cluster-host={ADDRESS}", f"--cluster-port={port_of(server) + 100 + 10 * node}"]
    return words


def start_node(server: Server, join: list[str], programs: Path = BIN) -> None:
    """Starts Coffer's next node, and waits until it is ready."""
    node = len(server.processes)
    words = [str(programs / "coffer"), "serve", *folders(server.drives[node]), f"--host={ADDRESS}", f"--port={port_of(server) + node}"]
    if server.certificates:
        words += [f"--tls-certificate-file={server.certificates / CERTIFICATE}", f"--tls-key-file={server.certificates / KEY}"]
    # Only this namespace reaches ADDRESS, so the node needs no TLS, and may show its status.
    options = os.environ.get("COFFER_JAVA_OPTS", "") + " -Dcoffer.private-network=true"
    launch(server, [*words, *place(server, node), *join], {"COFFER_JAVA_OPTS": options})
    wait_for_page(server, node, "/-/ready")


def invitation(server: Server, cluster: str, token: str) -> list[str]:
    return [f"--join={ADDRESS}:{port_of(server) + 100}", f"--cluster-id={cluster}", f"--token={token}"]


def start_coffer(server: Server, programs: Path = BIN, nodes: int | None = None) -> None:
    """Starts all nodes, or only the first ones."""
    join: list[str] = []
    if len(server.drives) > 1:
        printed = subprocess.check_output([programs / "coffer", "init", f"--data={server.drives[0][0]}", *place(server, 0)], text=True)
        values = dict(line.split(" ", 1) for line in printed.splitlines() if " " in line)
        join = invitation(server, values["cluster"], values["token"])
    for node in range(nodes or len(server.drives)):
        start_node(server, join if node else [], programs)
    wait_for_page(server, 0, "/-/status", '"healthy":true')


def minio_environment(access_key: str, secret: str, kms_key: str) -> dict[str, str]:
    """The variables of a MinIO that has a new KMS key of that name, and calls nobody."""
    return {
        "MINIO_ROOT_USER": access_key,
        "MINIO_ROOT_PASSWORD": secret,
        "MINIO_KMS_SECRET_KEY": f"{kms_key}:" + base64.b64encode(secrets.token_bytes(32)).decode(),
        "MINIO_BROWSER": "off",
        "MINIO_UPDATE": "off",
    }


def start_minio(server: Server, program: str, shape: Shape) -> None:
    environment = minio_environment(os.environ["AWS_ACCESS_KEY_ID"], os.environ["AWS_SECRET_ACCESS_KEY"], "bench") | {
        "MINIO_STORAGE_CLASS_STANDARD": f"EC:{shape.parity}",
        # Allows drives on the root file system.
        "MINIO_CI_CD": "1",
    }
    nodes = zip(server.urls, server.drives, strict=True)
    drives = [(url if shape.nodes > 1 else "") + str(drive) for url, own in nodes for drive in own]
    tls = [f"--certs-dir={server.certificates}"] if server.certificates else []
    for url in server.urls:
        launch(server, [program, "server", "--quiet", "--address", url.partition("://")[2], *tls, *drives], environment)
    for node in range(shape.nodes):
        wait_for_page(server, node, "/minio/health/cluster")


def start_seaweedfs(server: Server, program: str) -> None:
    """One process with one drive, and a key for SSE-S3. It does not flush a PUT."""
    drive = server.drives[0][0]
    drive.mkdir(parents=True)
    words = [program, "server", f"-dir={drive}", f"-ip={ADDRESS}", "-master.telemetry=false", "-volume.max=100"]
    words += ["-s3", f"-s3.port={PEER_PORT}"]
    if server.certificates:
        words += [f"-s3.cert.file={server.certificates / CERTIFICATE}", f"-s3.key.file={server.certificates / KEY}"]
    launch(server, words, {"WEED_S3_SSE_KEY": secrets.token_hex(32)})
    wait_for_page(server, 0, "/status")


def bench(
    options: list[str], first: Server, second: Server | None = None, *, sse: str = "kms", quiet: bool = False, bucket: str = "bench"
) -> None:
    words = [str(BIN / "bench"), f"--bucket={bucket}", f"--sse={sse}", "--endpoint=" + ",".join(first.urls), "--name=" + first.name]
    if first.certificates:
        words.append(f"--ca={first.certificates / CERTIFICATE}")
    if second:
        words += ["--vs=" + ",".join(second.urls), "--vs-name=" + second.name]
    subprocess.run([*words, *options], check=True, stdout=subprocess.DEVNULL if quiet else None)


def isolate(parent: Path | None) -> Path:
    """Runs the program again in a network namespace, and there returns a new folder for drives and logs."""
    if INSIDE not in os.environ:
        # Builds need the network.
        subprocess.run([str(BIN / "bench"), "--help"], check=True, stdout=subprocess.DEVNULL)
        inside = os.environ | {INSIDE: "1", "COFFER_BUILD": "never", "no_proxy": "*"}
        os.execvpe("unshare", ["unshare", "--map-root-user", "--net", sys.executable, *sys.argv], inside)
    # The servers are ended on the way out.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(f"{PROGRAM}: stopped"))
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["ip", "address", "add", ADDRESS + "/32", "dev", "lo"], check=True)
    os.environ["AWS_ACCESS_KEY_ID"] = os.environ["COFFER_ROOT_ACCESS_KEY_ID"] = "benchaccesskey01"
    os.environ["AWS_SECRET_ACCESS_KEY"] = os.environ["COFFER_ROOT_SECRET_ACCESS_KEY"] = secrets.token_hex(16)
    os.environ["COFFER_SINGLE_NODE_ZONES"] = "true"
    os.environ["COFFER_SIMULATED_ZONES"] = "true"
    if parent:
        parent.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix=PROGRAM + "-", dir=parent)).resolve()
    os.environ["COFFER_HOST_FOLDER"] = str(folder / "host")
    print(f"{PROGRAM}: drives and logs are in {folder}", flush=True)
    return folder
