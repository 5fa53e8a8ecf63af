"""The checks, which are the same in every cell. Each raises Failure or Violation if the cluster breaks its promise."""

import contextlib
import itertools
import logging
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from functools import partial

from cluster import Cluster, Node
from waiting import Failure, Violation, in_parallel, succeeds, within
from workload import FORMS, Form, Keys, Objects


@dataclass(frozen=True)
class Limits:
    """All limits are in seconds."""

    resume: float = 15
    revocation: float = 5
    # How long a request may keep failing, or a node may misreport its state.
    settle: float = 20
    # How long ok-to-stop is asked again if it allows nothing. It refuses while the cluster counts its blobs.
    consent: float = 2
    health: float = 120
    # A PUT that hangs for this long is repeated beside the first, as by a client with a short timeout.
    hung_write: float = 3
    poll: float = 0.5


@dataclass
class Checks:
    cluster: Cluster
    limits: Limits = Limits()
    objects: Objects = field(default_factory=Objects)
    majorities: list[list[Node]] = field(default_factory=list)
    # The majority that wrote during the fault, and the time that it needed.
    writers: list[Node] = field(default_factory=list)
    resume_seconds: float | None = None
    stopped: Node | None = None
    # Writes that are still waiting for an answer when their check ends go on here.
    background: ThreadPoolExecutor = field(default_factory=lambda: ThreadPoolExecutor(64))

    def all_nodes(self) -> list[Node]:
        return self.cluster.members + self.cluster.removed

    def best_connected_first(self) -> list[Node]:
        return sorted(self.cluster.members, key=lambda node: -sum(node in majority for majority in self.majorities))

    def majority_writes(self, majorities: list[list[Node]], began: float) -> None:
        self.majorities = majorities
        for node in self.all_nodes():
            if not any(node in majority for majority in majorities):
                # This may fail, but what it acknowledges must be kept.
                self.background.submit(self.objects.write, node)
        self.find_writers(began)

    def find_writers(self, began: float) -> None:
        self.writers, seconds = self.await_writes(self.majorities, began)
        if self.resume_seconds is None:
            self.resume_seconds = seconds
        if seconds > self.limits.resume:
            raise Failure(f"writes resumed after {seconds:.1f} s, and the limit is {self.limits.resume:g} s")

    def await_writes(self, groups: list[list[Node]], began: float) -> tuple[list[Node], float]:
        """Writes until all nodes of one group have stored an object of each form. Returns that group, and the seconds it took."""
        due = {(node, form): began for group in groups for node in group for form in FORMS}
        seconds: dict[tuple[Node, Form], float] = {}
        errors: dict[tuple[Node, Form], str] = {}

        def attempt(node: Node, form: Form) -> None:
            try:
                self.objects.put(node, *form)
                seconds.setdefault((node, form), time.monotonic() - began)
            except Failure as failure:
                errors[node, form] = str(failure)
                due[node, form] = min(due[node, form], time.monotonic() + self.limits.poll)

        # Waiting beyond the limit tells a slow cluster from one that is stuck.
        patience = self.limits.resume + self.limits.settle
        while (now := time.monotonic()) < began + patience:
            for write in due:
                if write not in seconds and due[write] <= now:
                    due[write] = now + self.limits.hung_write
                    self.background.submit(attempt, *write)
            time.sleep(self.limits.poll)
            for group in groups:
                writes = list(itertools.product(group, FORMS))
                if all(write in seconds for write in writes):
                    return group, max(seconds[write] for write in writes)
        last_errors = {node: errors.get((node, form), f"{node.name} hangs") for node, form in due if (node, form) not in seconds}
        raise Failure(f"after {patience:g} s, " + "; ".join(last_errors.values()))

    def acknowledged_writes_are_readable(self, nodes: list[Node]) -> None:
        if not self.objects.acknowledged or not nodes:
            raise Failure("there is nothing to read")
        # The nodes take turns. The order by size gives each of them objects of every form.
        paths = sorted(self.objects.acknowledged, key=lambda path: len(self.objects.acknowledged[path]))
        reads = [partial(self.objects.read, node, path) for node, path in zip(itertools.cycle(nodes), paths)]
        in_parallel(partial(within, self.limits.settle), reads, threads=6)

    def writes_go_on(self, nodes: list[Node]) -> None:
        def is_ready_and_writes(node: Node) -> None:
            node.require_ready()
            self.objects.write(node)

        in_parallel(lambda node: within(self.limits.resume, partial(is_ready_and_writes, node)), nodes)

    def ready_nodes_write(self, nodes: list[Node]) -> None:
        def writes_if_ready(node: Node) -> None:
            if succeeds(partial(node.page, "ready")):
                self.objects.write(node)
            elif any(writer.status()["healthy"] for writer in self.writers):
                raise Failure(f"{node.name} is not ready, but the status is healthy")

        in_parallel(lambda node: within(self.limits.settle, partial(writes_if_ready, node)), nodes)

    def removed_nodes_do_not_serve(self) -> None:
        def refuses(node: Node) -> None:
            if succeeds(partial(node.page, "ready")):
                raise Failure(f"{node.name} is ready")
            earlier_count = self.objects.count_through(node)
            succeeds(partial(self.objects.write, node))
            if self.objects.count_through(node) > earlier_count:
                raise Failure(f"{node.name} acknowledges writes")

        in_parallel(lambda node: within(self.limits.revocation, partial(refuses, node)), self.cluster.removed)

    def revoke(self, keys: Keys) -> None:
        within(self.limits.settle, partial(keys.revoke, self.best_connected_first()[0]))
        time.sleep(self.limits.revocation)

    def revoked_keys_fail(self, keys: Keys) -> None:
        uses = {name: use for node in self.all_nodes() for name, use in keys.uses(node).items()}
        accepted = list(itertools.compress(uses, in_parallel(succeeds, uses.values(), threads=len(uses))))
        if accepted:
            raise Violation("; ".join(accepted))

    def allowed_stop_is_safe(self) -> None:
        """Stops a member that any node allows to stop. A restart could cure that member, so it is paused instead."""
        try:
            adviser, node = within(self.limits.consent, self.riskiest_allowed_stop)
        except Failure:
            return
        self.stopped = node
        logging.info("pausing %s, as %s allows", node.name, adviser.name)
        try:
            with node.paused():
                writers, _ = self.await_writes([[other] for other in self.cluster.members if other is not node], time.monotonic())
                self.acknowledged_writes_are_readable(writers)
        except Failure as failure:
            raise Failure(f"{adviser.name} allowed stopping {node.name}; {failure}") from failure

    def riskiest_allowed_stop(self) -> tuple[Node, Node]:
        # Stopping the best connected node leaves those behind that the fault keeps apart.
        pairs = [(adviser, node) for node in self.best_connected_first() for adviser in self.all_nodes()]
        for pair in itertools.compress(pairs, in_parallel(succeeds, [partial(require_ok_to_stop, *pair) for pair in pairs])):
            return pair
        raise Failure("no stop is allowed")

    def health_returns(self) -> None:
        within(self.limits.health, self.require_health)

    def require_health(self) -> None:
        members = self.cluster.members
        for node in members:
            node.require_ready()
        for node in members:
            status = node.status()
            if not status["healthy"]:
                raise Failure(f"{node.name} reports " + ", ".join(condition["name"] for condition in status["conditions"]))
            if {listed["id"] for listed in status["nodes"]} != {member.id for member in members}:
                raise Failure(f"{node.name} lists the wrong members")
            # Without this, a cluster that never allows a stop would pass every cell.
            if len(members) >= 3:
                require_ok_to_stop(node, node)

    def log_statuses(self) -> None:
        def log_status(node: Node) -> None:
            with contextlib.suppress(Failure):
                logging.info("status of %s: %s", node.name, node.status())

        in_parallel(log_status, self.all_nodes())


def require_ok_to_stop(adviser: Node, node: Node) -> None:
    answer = adviser.admin("GET", "ok-to-stop", kind="node", name=node.id)
    if not answer["ok"]:
        raise Failure(f"it is not ok to stop {node.name}: " + "; ".join(answer["objections"]))
