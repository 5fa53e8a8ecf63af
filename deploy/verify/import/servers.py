"""A MinIO and a Coffer on loopback, in a folder that is removed with them."""

import contextlib
import os
import secrets
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "bin"))
import peers  # noqa: E402

COFFER = str(peers.BIN / "coffer")


def require(*programs: str) -> None:
    missing = [name for name in programs if shutil.which(name) is None]
    if missing:
        sys.exit(f"not on the PATH: {', '.join(missing)}; see deploy/verify/import/README.md")


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


@dataclass
class Server:
    """A process that can be killed and started again."""

    log: Path
    scheme: str = "http"
    port: int = field(default_factory=free_port)
    key: str = field(default_factory=lambda: "root" + secrets.token_hex(4))
    secret: str = field(default_factory=lambda: secrets.token_hex(16))
    command: list[str] = field(default_factory=list)
    environment: dict[str, str] = field(default_factory=dict)
    ready: str = ""
    process: subprocess.Popen[bytes] | None = None

    @property
    def url(self) -> str:
        return f"{self.scheme}://127.0.0.1:{self.port}"

    def start(self) -> None:
        process = self.process = peers.spawn(self.command, self.environment, self.log)

        def is_ready() -> bool:
            if process.poll() is not None:
                sys.exit(f"{self.command[0]} did not start:\n{self.log.read_text()}")
            return self.ready in self.log.read_text()

        peers.wait_until(self.url, is_ready)

    def kill(self) -> None:
        if self.process is not None:
            self.process.kill()
            self.process.wait()


@dataclass
class Site:
    folder: Path
    servers: list[Server] = field(default_factory=list)

    def minio(self, certificates: Path | None = None) -> Server:
        server = Server(self.folder / "minio.log", "https" if certificates else "http", ready="API:")
        server.command = ["minio", "server", "--address", f"127.0.0.1:{server.port}", str(self.folder / "minio")]
        server.command += ["--certs-dir", str(certificates or self.folder / "no-certificates")]
        server.environment = peers.minio_environment(server.key, server.secret, "first")
        return self.started(server)

    def coffer(self, name: str = "coffer") -> Server:
        server = Server(self.folder / f"{name}.log", ready="coffer ready")
        server.command = [COFFER, "serve", "--data", str(self.folder / name), "--port", str(server.port)]
        server.environment = {"COFFER_ROOT_ACCESS_KEY_ID": server.key, "COFFER_ROOT_SECRET_ACCESS_KEY": server.secret}
        server.environment["COFFER_HOST_FOLDER"] = str(self.folder / "host")
        return self.started(server)

    def started(self, server: Server) -> Server:
        self.servers.append(server)
        server.start()
        return server

    def clients(self, source: Server, target: Server) -> dict[str, str]:
        """The environment in which mc and rclone know `old` and `new`, and coffer import both."""
        variables = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")}
        for name, server in (("old", source), ("new", target)):
            variables[f"MC_HOST_{name}"] = server.url.replace("://", f"://{server.key}:{server.secret}@")
            remote = {"TYPE": "s3", "PROVIDER": "Minio", "ENDPOINT": server.url}
            remote |= {"ACCESS_KEY_ID": server.key, "SECRET_ACCESS_KEY": server.secret}
            variables |= {f"RCLONE_CONFIG_{name.upper()}_{option}": value for option, value in remote.items()}
        return variables | {
            "AWS_ACCESS_KEY_ID": target.key,
            "AWS_SECRET_ACCESS_KEY": target.secret,
            "AWS_ENDPOINT_URL": target.url,
            "AWS_DEFAULT_REGION": "us-east-1",
            "AWS_CONFIG_FILE": os.devnull,
            "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
            "AWS_EC2_METADATA_DISABLED": "true",
            "COFFER_SOURCE_ACCESS_KEY_ID": source.key,
            "COFFER_SOURCE_SECRET_ACCESS_KEY": source.secret,
            "MC_CONFIG_DIR": str(self.folder / "mc"),
            "RCLONE_CONFIG": str(self.folder / "rclone.conf"),
        }


@contextlib.contextmanager
def site() -> Iterator[Site]:
    with tempfile.TemporaryDirectory(prefix="coffer-import-") as folder:
        made = Site(Path(folder))
        try:
            yield made
        finally:
            for server in made.servers:
                server.kill()
