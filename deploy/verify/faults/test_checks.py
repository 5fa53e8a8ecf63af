"""Runs a cell on nodes in memory. Each check must fail when the nodes have the defect that it looks for."""

import contextlib
import os
import socket
import tempfile
import time
import unittest
from dataclasses import replace
from pathlib import Path

import kernel
from cells import Cell, Fault, all_cells, require_unlisted
from checks import Checks, Limits
from client import ROOT, Refusal
from matrix import select
from trial import Trial
from waiting import Failure

LIMITS = Limits(resume=60, revocation=0, settle=0, consent=0, health=0, poll=0.01)


class FakeNode:
    def __init__(self, cluster, name):
        self.cluster, self.name, self.id = cluster, name, name

    def has(self, defect):
        return self.cluster.defect == defect and self.cluster.injected

    def serves(self):
        return self in self.cluster.members and self not in self.cluster.down and len(self.cluster.down) < 2

    def s3(self, method, path, body=b"", key=ROOT, headers=None):
        if self.has("no election") or not (self.serves() or self.has("removed node writes") and "/removed-100-" in path):
            raise Refusal(503, "no leader")
        if key != ROOT and "DeleteAccessKey" in self.cluster.actions and not self.has("stale access key"):
            raise Refusal(403, "unknown access key")
        if path.endswith("-kms") and "DisableKey" in self.cluster.actions and not self.has("stale KMS key"):
            raise Refusal(400, "disabled key")
        if method == "PUT":
            if self.has("writes stop again") and "DisableKey" in self.cluster.actions:
                raise Refusal(503, "no leader")
            self.cluster.objects[path] = body
        elif self.has("lost object") or self.has("unreadable object"):
            raise Refusal(404 if self.has("lost object") else 500, "no object")
        return b"other" if self.has("wrong bytes") else self.cluster.objects[path]

    def iam(self, action, **_):
        self.cluster.actions.add(action)
        return b""

    def kms(self, action, **_):
        self.cluster.actions.add(action)
        return {"KeyMetadata": {"Arn": "arn"}}

    def page(self, _):
        if not self.serves() and not self.has("always ready" if self in self.cluster.members else "removed node is ready"):
            raise Refusal(503, "not ready")

    def require_ready(self):
        self.page("ready")

    def status(self):
        healthy = self.has("always healthy") or not (self.cluster.down or self.has("never healthy"))
        nodes = self.cluster.members + (self.cluster.removed if self.has("removed node rejoins") else [])
        return {"healthy": healthy, "conditions": [], "nodes": [{"id": node.id} for node in nodes]}

    def admin(self, _method, _route, kind, name):
        safe = all(node.id == name for node in self.cluster.down)
        reckless = self.has("minority allows any stop") and self in self.cluster.down
        return {"ok": (safe or reckless) and not self.has("never ok to stop"), "objections": []}

    @contextlib.contextmanager
    def paused(self):
        before = self.cluster.down
        self.cluster.down = before | {self}
        try:
            yield
        finally:
            self.cluster.down = before


class FakeCluster:
    def __init__(self, defect):
        self.defect, self.injected = defect, False
        self.members, self.removed = [FakeNode(self, name) for name in "abc"], [FakeNode(self, "removed")]
        self.down, self.actions, self.objects = set(), set(), {}

    def by_role(self):
        return self.members


@contextlib.contextmanager
def lose_leader(cluster, nodes):
    if cluster.defect == "fault has no effect":
        raise Failure("not injected")
    cluster.injected = True
    with nodes[0].paused():
        yield Fault([nodes[1:]])


def run_trial(defect, limits=LIMITS):
    trial = Trial(Cell("fake", lose_leader), Checks(FakeCluster(defect), limits), 0)
    trial.run()
    return trial


class ChecksTest(unittest.TestCase):
    def test_sound_cluster_passes(self):
        trial = run_trial(None)
        self.assertEqual({}, trial.failures)
        self.assertEqual("a", trial.checks.stopped.name)

    def test_each_defect_fails_its_check(self):
        for check, defects in {
            "set-up": ["fault has no effect"],
            "durability": ["lost object", "unreadable object", "wrong bytes"],
            "readiness": ["always ready", "always healthy"],
            "revocation": ["stale access key", "stale KMS key"],
            "removal": ["removed node is ready", "removed node writes"],
            "health": ["never healthy", "never ok to stop", "removed node rejoins"],
        }.items():
            for defect in defects:
                with self.subTest(defect):
                    self.assertIn(check, run_trial(defect).failures)

    def test_writes_that_stop_fail(self):
        for defect in ["no election", "writes stop again"]:
            with self.subTest(defect):
                self.assertIn("majority", run_trial(defect, replace(LIMITS, resume=0.2)).failures)

    def test_writes_that_resume_late_fail(self):
        checks = Checks(FakeCluster(None), replace(LIMITS, resume=15, settle=60))
        with self.assertRaisesRegex(Failure, "the limit is 15 s"):
            checks.majority_writes([checks.cluster.members], time.monotonic() - 16)

    def test_harmful_stop_fails(self):
        cluster = FakeCluster("minority allows any stop")
        checks = Checks(cluster, replace(LIMITS, resume=0.2), majorities=[cluster.members[1:]])
        with lose_leader(cluster, cluster.members), self.assertRaisesRegex(Failure, "a allowed stopping b"):
            checks.allowed_stop_is_safe()


class ProofsTest(unittest.TestCase):
    def test_open_port_is_not_cut(self):
        with socket.create_server(("127.0.0.1", 0)) as server, self.assertRaisesRegex(Failure, "accepted, not dropped"):
            kernel.require_cut(kernel.Link(os.getgid(), *server.getsockname()), "dropped", seconds=60)

    def test_writable_folder_is_not_frozen(self):
        with tempfile.TemporaryDirectory() as folder, self.assertRaisesRegex(Failure, "not frozen"):
            with kernel.blocked_write(Path(folder), seconds=60):
                pass

    def test_listed_node_is_not_removed(self):
        cluster = FakeCluster("removed node rejoins")
        cluster.injected = True
        with self.assertRaisesRegex(Failure, "still a member"):
            require_unlisted(cluster)


class SelectionTest(unittest.TestCase):
    def test_all_cells_have_different_names(self):
        self.assertEqual(50, len(select(list(all_cells(2)), ["*"])))

    def test_cells_run_once_in_the_order_of_the_patterns(self):
        cells = select(list(all_cells(1)), ["frozen-data-follower", "frozen-*"])
        self.assertEqual(["frozen-data-follower", "frozen-data-leader"], [cell.name for cell in cells])

    def test_mistyped_name_is_refused(self):
        with self.assertRaisesRegex(Failure, "no cell matches frozn"):
            select(list(all_cells(2)), ["port-*", "frozn"])


if __name__ == "__main__":
    unittest.main()
