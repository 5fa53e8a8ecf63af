"""The course of one cell: prepare, inject the fault, check, end the fault, and check again."""

import logging
import time
from collections.abc import Callable
from functools import partial

from cells import Cell, Fault
from checks import Checks
from cluster import Node
from waiting import Failure, Violation, in_parallel, within
from workload import COPIES, FORMS, INLINE, Keys


class Trial:
    def __init__(self, cell: Cell, checks: Checks, hold_seconds: float) -> None:
        self.cell, self.checks, self.cluster = cell, checks, checks.cluster
        self.hold_seconds = max(hold_seconds, cell.hold_seconds)
        # The first failure of each check, by the check's name.
        self.failures: dict[str, str] = {}
        self.evidence = ""
        self.stopped_role = "-"
        self.revoked = False

    def run(self) -> None:
        self.passes("set-up", self.run_steps)
        self.checks.background.shutdown()

    def left_cluster_intact(self) -> bool:
        return not self.cluster.removed and not self.failures.keys() & {"set-up", "health"}

    def run_steps(self) -> None:
        keys = self.prepare()
        nodes = within(self.checks.limits.settle, self.cluster.by_role)
        logging.info("injecting %s; leader, follower and third: %s", self.cell.name, [(node.name, node.id) for node in nodes])
        with self.cell.inject(self.cluster, nodes) as fault:
            logging.info("the fault is in effect")
            self.check_during(fault, keys)
        logging.info("the fault has ended")
        self.evidence = fault.evidence
        if self.checks.stopped:
            self.stopped_role = dict(zip(nodes, ["leader", "follower", "third"], strict=True)).get(self.checks.stopped, "new")
        self.check_afterwards(keys)

    def prepare(self) -> Keys:
        if not self.cluster.members or self.cell.loses_shards:
            self.cluster.restore()
            self.checks.health_returns()
        retried = partial(within, self.checks.limits.settle)
        keys = within(self.checks.limits.settle, partial(Keys.create, self.cluster.members[0]))
        # This proves that the keys work, and puts them into the caches of every node.
        in_parallel(lambda node: [retried(use) for use in keys.uses(node).values()], self.cluster.members)
        forms = (INLINE, COPIES) if self.cell.loses_shards else FORMS
        in_parallel(retried, [partial(self.checks.objects.write, node, forms) for node in self.cluster.members])
        self.checks.health_returns()
        return keys

    def check_during(self, fault: Fault, keys: Keys) -> None:
        checks = self.checks
        self.passes("majority", partial(checks.majority_writes, fault.majorities, fault.began))
        if not checks.writers:
            return
        time.sleep(max(0, fault.began + self.hold_seconds - time.monotonic()))
        self.revoked = self.passes("revocation", partial(checks.revoke, keys))
        if len(fault.majorities) > 1:
            # A node that has missed the revocation must refuse requests from now on, and leave them to the other majority.
            self.passes("majority", partial(checks.find_writers, time.monotonic()))
        self.check_service(keys, checks.writers)
        self.passes("ok-to-stop", checks.allowed_stop_is_safe)

    def check_afterwards(self, keys: Keys) -> None:
        healthy = self.passes("health", self.checks.health_returns)
        # A write that hung during the fault may yet be acknowledged, and must then be read too.
        self.checks.background.shutdown()
        self.check_service(keys, self.cluster.members if healthy else self.checks.writers)

    def check_service(self, keys: Keys, serving_nodes: list[Node]) -> None:
        checks = self.checks
        steps: dict[str, Callable[[], None]] = {
            "majority": partial(checks.writes_go_on, serving_nodes),
            "readiness": partial(checks.ready_nodes_write, [node for node in self.cluster.members if node not in serving_nodes]),
            "removal": checks.removed_nodes_do_not_serve,
        }
        if self.revoked:
            steps["revocation"] = partial(checks.revoked_keys_fail, keys)
        in_parallel(lambda step: self.passes(*step), steps.items())
        self.passes("durability", partial(checks.acknowledged_writes_are_readable, serving_nodes))

    def passes(self, name: str, check: Callable[[], None]) -> bool:
        try:
            check()
        except (Failure, Violation) as failure:
            logging.info("FAILED %s: %s", name, failure)
            self.failures.setdefault(name, str(failure))
            self.checks.log_statuses()
            return False
        logging.info("passed %s", name)
        return True
