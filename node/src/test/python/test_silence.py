"""No call or command that gathers its answer looks complete while a part is silent.

The class Table needs no server. The class Probes needs a cluster with a zone of one node that is down, and the variables below.
"""

import concurrent.futures
import contextlib
import http.client
import http.server
import json
import os
import re
import subprocess
import threading
import time
import unittest
import urllib.parse

from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from effects import inventory
from model_walk.api import ENDPOINT, REGION, ROOT
from silence.table import GATHERING, ONLY_VERBS, SINGLE, Call, Command, Describes, Elsewhere, Paged

HEADERS = {
    "cloudtrail": {"X-Amz-Target": "CloudTrail_20131101.LookupEvents", "Content-Type": "application/x-amz-json-1.1"},
    "kms": {"X-Amz-Target": "TrentService.CreateKey", "Content-Type": "application/x-amz-json-1.1"},
    "iam": {"Content-Type": "application/x-www-form-urlencoded"},
}


def existing():
    """Other tests keep the reference pages equal to the routers and the tree of commands."""
    def page(name):
        return (inventory.CHECKOUT / "docs/reference" / name).read_text()

    commands = [words.replace(" ", ".") for words in re.findall(r"(?m)^#+ coffer (.+)$", page("commands.md"))]
    return ({name.replace(" ", ":") for name in inventory.served(inventory.sources())}
            | {"admin:" + name for name in re.findall(r"(?m)^\| `(?:GET|POST) [^`]+` \| `(\w+)`", page("admin-api.md"))}
            | {"coffer:" + name for name in commands if name not in ONLY_VERBS})


def unclassified(found):
    listed = " ".join(GATHERING).split() + [f"{service}:{name}" for service, names in SINGLE.items() for name in names.split()]
    return ([f"{name} is not in silence/table.py." if name in found else f"{name} does not exist." for name in sorted(found ^ set(listed))]
            + [f"{name} is listed twice." for name in sorted(set(listed)) if listed.count(name) > 1])


def probes():
    return [probe for row in GATHERING.values() for probe in row]


def problem(probe, code, output, says):
    wanted = {Call: None, Describes: 0}.get(type(probe), 1)
    return None if code == wanted and re.search(says, output, re.DOTALL) else f"{probe} ended with {code}:\n{output[-1500:]}"


class Table(unittest.TestCase):
    maxDiff = None

    def test_table_has_every_route_and_command(self):
        self.assertEqual([], unclassified(existing()))

    def test_new_route_is_noticed(self):
        self.assertEqual(["s3:ListAll is not in silence/table.py."], unclassified(existing() | {"s3:ListAll"}))

    def test_success_and_a_failure_without_its_cause_are_noticed(self):
        probe = Command("list", "zone2")
        self.assertEqual([False, True, True], [bool(problem(probe, *end, probe.says)) for end in ((1, "zone2"), (0, "zone2"), (1, "?"))])

    def test_other_tests_exist(self):
        tests = "".join(file.read_text() for module in inventory.MODULES for file in module.glob("src/test/java/**/*.java"))
        self.assertEqual([], [probe for probe in probes() if isinstance(probe, Elsewhere) and f" {probe.test}(" not in tests])


def send(service, method, target, body=""):
    request = AWSRequest(method, ENDPOINT + target, HEADERS.get(service, {}), body.encode())
    signer = SigV4Auth(ROOT, service, REGION)
    request.headers["x-amz-content-sha256"] = signer.payload(request)
    signer.add_auth(request)
    with contextlib.closing(http.client.HTTPConnection(urllib.parse.urlsplit(ENDPOINT).netloc, timeout=120)) as connection:
        connection.request(method, target, request.body, dict(request.headers))
        answer = connection.getresponse()
        return f"{answer.status} {answer.read().decode()}"


def coffer(words):
    line = [inventory.CHECKOUT / "deploy/bin/coffer", *words]
    done = subprocess.run(line, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=150, check=False,
                          env=os.environ | {"COFFER_BUILD": "never"})
    return done.returncode, done.stdout


@contextlib.contextmanager
def server_of_one_page(page):
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            second = "second" in self.path + self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            body = ("<Error><Code>ServiceUnavailable</Code><Message>no second page</Message></Error>" if second else page).encode()
            self.send_response(503 if second else 200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_GET

        def log_message(self, *_):
            pass

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


class Probes(unittest.TestCase):
    def setUp(self):
        def iam(action):
            return send("iam", "POST", "/", "Version=2010-05-08&Action=" + action)

        self.values = {name: os.environ["SILENT_" + name.upper()] for name in ("zone", "node", "lost", "data", "cluster")}
        self.values["key"] = json.loads(send("kms", "POST", "/", "{}")[4:])["KeyMetadata"]["KeyId"]
        self.values["account"] = re.search(r"<AccountId>(\d+)", iam("CreateAccount&AccountName=without-a-zone"))[1]
        self.assertRegex(iam("SuspendAccount&AccountId=" + self.values["account"]), "^200 ")
        # A node asks the zones for their use in the background, and takes some seconds to give up.
        deadline = time.monotonic() + 30
        while "<Use>" in iam("ListAccounts") and time.monotonic() < deadline:
            time.sleep(0.2)

    def filled(self, text):
        return re.sub(r"\{(\w+)}", lambda name: self.values[name[1]], text)

    def run_probe(self, probe):
        if isinstance(probe, Call):
            answer = send(probe.service, probe.method, self.filled(probe.target), self.filled(probe.body))
            return problem(probe, None, answer, self.filled(probe.says))
        words = [self.filled(word) for word in probe.words.split()]
        if isinstance(probe, Paged):
            with server_of_one_page(probe.page) as url:
                return problem(probe, *coffer([*words, "--url", url]), "no second page")
        store = [] if "--data" in words else ["--data", self.values["data"]]
        return problem(probe, *coffer(words + store), self.filled(probe.says))

    def test_no_answer_looks_complete(self):
        # Most of them wait for a timeout.
        with concurrent.futures.ThreadPoolExecutor(10) as threads:
            results = [threads.submit(self.run_probe, probe) for probe in probes() if not isinstance(probe, Elsewhere)]
            while concurrent.futures.wait(results, timeout=1).not_done:
                # The trace ends with a request.
                send("s3", "GET", "/")
        self.assertFalse("\n\n".join(filter(None, (result.result() for result in results))))


if __name__ == "__main__":
    unittest.main()
