"""Starts a node or a cluster with the accounts that ceph/s3-tests needs, and runs the suite against it; see deploy/bin/s3-tests."""
import configparser
import contextlib
import json
import os
import pathlib
import re
import secrets
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request

import boto3

ROOT = pathlib.Path(__file__).resolve().parents[3]
COFFER = ROOT / "deploy/bin/coffer"
REGION = "us-east-1"
# The length of a lifecycle rule's day, in seconds.
DAY = 10
MAIN, ALT, TENANT = "111111111111", "222222222222", "333333333333"
# The cases of IAM and STS name an IAM user where those of S3 name the canonical ID of an account.
RUNS = {"s3": ["test_headers.py", "test_s3.py"], "iam": ["test_iam.py", "test_sts.py"]}


def credentials():
    return {"access_key": "AKIA" + secrets.token_hex(8).upper(), "secret_key": secrets.token_hex(20)}


def coffer(*words):
    return subprocess.check_output([COFFER, *words], env=dict(os.environ, COFFER_BUILD="never"), text=True)


def cluster_port():
    """The first of three free ports in a row, below those that the system hands out."""
    for _ in range(100):
        first = 20000 + secrets.randbelow(10000)
        with contextlib.suppress(OSError), contextlib.ExitStack() as held:
            for port in range(first, first + 3):
                held.enter_context(socket.socket()).bind(("127.0.0.1", port))
            return first
    sys.exit("there are no free ports")


class Store:
    """Nodes at free ports of the loopback address, with three accounts."""

    def __init__(self, folder):
        self.folder = folder
        self.processes = []
        self.url = None
        self.roots = {account: credentials() for account in (MAIN, ALT, TENANT)}
        accounts = ", ".join(
            '{ id = "%s", keys = [{ access-key-id = %s, secret-access-key = "%s" }] }' % (account, *root.values())
            for account, root in self.roots.items() if account != MAIN)
        self.configuration = folder / "coffer.conf"
        self.configuration.write_text(
            f'account = "{MAIN}"\naccounts = [{accounts}]\n'
            "new-buckets-unblocked = true\nnew-bucket-ownership = ObjectWriter\n"
            f"lifecycle {{ interval = 1s, day = {DAY}s }}\n")

    def start_node(self, *options):
        """Starts a node, to which all later requests go."""
        root = self.roots[MAIN]
        environment = dict(os.environ, COFFER_BUILD="never", COFFER_ROOT_ACCESS_KEY_ID=root["access_key"],
                           COFFER_ROOT_SECRET_ACCESS_KEY=root["secret_key"], COFFER_SINGLE_NODE_ZONES="true")
        data = self.folder / f"node{len(self.processes)}"
        log = data.with_suffix(".log")
        with open(log, "wb") as output:
            self.processes.append(subprocess.Popen(
                [COFFER, "serve", "--data", data, "--port", "0", "--config", self.configuration, *options],
                env=environment, stdout=output, stderr=subprocess.STDOUT))
        for _ in range(3000):
            found = re.search(r"^coffer ready (http://127\.0\.0\.1:\d+)$", log.read_text(), re.M)
            if found:
                self.url = found[1]
                return
            if self.processes[-1].poll() is not None:
                break
            time.sleep(0.1)
        sys.exit(f"the node did not start:\n{log.read_text()}")

    def start_with_storage_node(self):
        """Starts three index nodes, and then the storage node."""
        host, port = "--cluster-host=127.0.0.1", cluster_port()
        self.start_node(host, f"--cluster-port={port}")
        first = f"--data={self.folder / 'node0'}"
        join = [host, f"--join=127.0.0.1:{port}", "--cluster-id=" + self.status()["cluster"]]
        for node in (1, 2, 3):
            self.start_node(*join, f"--cluster-port={cluster_port()}", "--token=" + coffer("token", first).split()[-1])
            if node == 2:
                index_nodes = [one["id"] for one in self.healthy_status()["nodes"]]
        self.healthy_status()
        coffer("index", "set", "--wait", *index_nodes, f"--data={self.folder / 'node3'}")
        groups = [group["name"] for group in self.healthy_status()["groups"]]
        if "objects" not in groups or (self.folder / "node3/index/objects").exists():
            sys.exit("the last node is not a storage node")

    def status(self):
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.url + "/-/status", timeout=60) as answer:
            return json.load(answer)

    def healthy_status(self):
        for _ in range(300):
            status = self.status()
            if status["healthy"] and len(status["nodes"]) == len(self.processes):
                return status
            time.sleep(1)
        sys.exit(f"the cluster did not become healthy: {status['conditions']}")

    def client(self, service, account):
        keys = self.roots[account]
        return boto3.client(service, endpoint_url=self.url, region_name=REGION,
                            aws_access_key_id=keys["access_key"], aws_secret_access_key=keys["secret_key"])

    def stop(self):
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            process.wait()


def new_user(iam):
    """Creates the user `alt`, whose policies the cases of IAM change."""
    iam.create_user(UserName="alt")
    iam.attach_user_policy(UserName="alt", PolicyArn="arn:aws:iam::aws:policy/AdministratorAccess")
    key = iam.create_access_key(UserName="alt")["AccessKey"]
    return {"access_key": key["AccessKeyId"], "secret_key": key["SecretAccessKey"]}


def configurations(store, folder):
    """Writes the suite's configuration for each of the runs."""
    kms = store.client("kms", MAIN)
    keys = [kms.create_key()["KeyMetadata"]["Arn"] for _ in range(2)]
    owners = {account: store.client("s3", account).list_buckets()["Owner"] for account in store.roots}

    def person(account, name, user_id=None):
        return dict(store.roots[account], user_id=user_id or owners[account]["ID"],
                    display_name=owners[account]["ID"], email=f"{name}@example.com")

    alt_user = dict(new_user(store.client("iam", ALT)), user_id="alt", display_name="alt", email="alt@example.com")
    for run in RUNS:
        ini = configparser.ConfigParser(interpolation=None)
        ini["DEFAULT"] = {"host": "127.0.0.1", "port": store.url.rsplit(":", 1)[1], "is_secure": "no", "ssl_verify": "no"}
        ini["fixtures"] = {"bucket prefix": "s3tests-{random}-", "iam name prefix": "s3-tests-", "iam path prefix": "/s3-tests/"}
        ini["s3 main"] = dict(person(MAIN, "main"), api_name=REGION, kms_keyid=keys[0], kms_keyid2=keys[1], lc_debug_interval=str(DAY))
        ini["s3 alt"] = alt_user if run == "iam" else person(ALT, "alt")
        ini["s3 tenant"] = dict(person(TENANT, "tenant"), tenant="tenant")
        ini["iam"] = person(ALT, "iam")
        # The suite compares this one with the ID of the account.
        ini["iam root"] = person(MAIN, "root", user_id=MAIN)
        ini["iam alt root"] = person(ALT, "alt-root")
        with open(folder / f"{run}.ini", "w") as file:
            ini.write(file)


def main(suite, options):
    with tempfile.TemporaryDirectory(prefix="coffer-s3-tests-") as name:
        folder = pathlib.Path(name)
        os.environ["COFFER_HOST_FOLDER"] = str(folder / "host")
        store = Store(folder)
        try:
            if options[:1] == ["--storage-node"]:
                options = options[1:]
                store.start_with_storage_node()
            else:
                store.start_node()
            configurations(store, folder)
            failed = False
            for run, files in RUNS.items():
                environment = dict(os.environ, S3TEST_CONF=str(folder / f"{run}.ini"), AWS_EC2_METADATA_DISABLED="true",
                                   PYTHONPATH=os.pathsep.join([str(pathlib.Path(__file__).parent), os.environ.get("PYTHONPATH", "")]))
                code = subprocess.call(
                    [sys.executable, "-m", "pytest", "-q", "--tb=short", "-p", "no:cacheprovider", "-p", "expected_failures",
                     "-m", "not fails_on_aws", *(f"s3tests/functional/{file}" for file in files), *options],
                    cwd=suite, env=environment)
                failed |= code not in (0, 5)  # 5: the options select none of these cases
        finally:
            store.stop()
    return failed


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
