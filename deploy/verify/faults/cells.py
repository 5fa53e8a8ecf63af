"""The list of faults, and how each is injected."""

import contextlib
import itertools
import logging
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import partial

import kernel
from client import Refusal
from cluster import PORTS, START_SECONDS, Cluster, Node
from kernel import Link, Verdict
from waiting import Failure, succeeds, within

# These are positions in the result of Cluster.by_role.
LEADER, FOLLOWER, THIRD = range(3)
ROLES = {"leader": LEADER, "follower": FOLLOWER}
VERDICTS: list[Verdict] = ["dropped", "rejected"]
# Pekko removes a member that has been unreachable for about this long. A shorter cut of its port would change nothing.
PEKKO_REMOVAL_SECONDS = 20
FENCE_SECONDS = 15
SPARE_HOST = "127.0.1.9"


@dataclass
class Fault:
    """A fault in effect. All nodes of at least one of the majorities must be able to write."""

    majorities: list[list[Node]]
    began: float = field(default_factory=time.monotonic)
    evidence: str = ""


@dataclass(frozen=True)
class Cell:
    name: str
    inject: Callable[[Cluster, list[Node]], contextlib.AbstractContextManager[Fault]]
    hold_seconds: float = 0
    # Such a cell needs a store without shards, and writes none before its fault.
    loses_shards: bool = False


def all_cells(drive_count: int) -> Iterator[Cell]:
    for port, direction, verdict, role in itertools.product(PORTS, ["in", "out"], VERDICTS, ROLES):
        pairs = calls_to(ROLES[role]) if direction == "in" else calls_from(ROLES[role])
        hold_seconds = PEKKO_REMOVAL_SECONDS if port == "pekko" else 0
        yield Cell(f"port-{port}-{direction}-{verdict}-{role}", partial(firewall, pairs, [PORTS[port]], verdict), hold_seconds)

    partitions = {
        "leader-and-follower": [(LEADER, FOLLOWER), (FOLLOWER, LEADER)],
        "follower-and-follower": [(FOLLOWER, THIRD), (THIRD, FOLLOWER)],
        "leader-to-follower": [(LEADER, FOLLOWER)],
        "follower-to-leader": [(FOLLOWER, LEADER)],
        "follower-to-follower": [(FOLLOWER, THIRD)],
        "leader-and-all": calls_to(LEADER) + calls_from(LEADER),
        "follower-and-all": calls_to(FOLLOWER) + calls_from(FOLLOWER),
    }
    for (name, pairs), verdict in itertools.product(partitions.items(), VERDICTS):
        yield Cell(f"partition-{name}-{verdict}", partial(firewall, pairs, list(PORTS.values()), verdict))

    for (disk, name), role in itertools.product(enumerate(["data", "drive"][:drive_count]), ROLES):
        yield Cell(f"frozen-{name}-{role}", partial(freeze, ROLES[role], disk))

    for fate, restarted in [("running", False), ("restarted", True)]:
        yield Cell(f"leave-decommissioned-alive-{fate}", partial(leave, decommission_alive, restarted))
        yield Cell(f"leave-decommissioned-dead-{fate}", partial(leave, decommission_dead, restarted))
        if restarted or drive_count > 1:
            yield Cell(f"leave-replaced-{fate}", partial(leave, replace, restarted))
        # One node of three has too few shards to read an object, as the plan of the recovery says.
        yield Cell(f"leave-recovered-{fate}", partial(leave, recover, restarted), loses_shards=True)


def calls_to(role: int) -> list[tuple[int, int]]:
    return [(other, role) for other in range(3) if other != role]


def calls_from(role: int) -> list[tuple[int, int]]:
    return [(role, other) for other in range(3) if other != role]


def links(pairs: Iterable[tuple[Node, Node]], ports: list[int]) -> list[Link]:
    return [Link(caller.unix_group, callee.host, port) for caller, callee in pairs for port in ports]


@contextlib.contextmanager
def firewall(pairs: list[tuple[int, int]], ports: list[int], verdict: Verdict, _: Cluster, nodes: list[Node]) -> Iterator[Fault]:
    fault = Fault([[nodes[a], nodes[b]] for a, b in itertools.combinations(range(3), 2) if (a, b) not in pairs and (b, a) not in pairs])
    with kernel.cut(links([(nodes[caller], nodes[callee]) for caller, callee in pairs], ports), verdict):
        yield fault
        fault.evidence = f"{kernel.blocked_packets()} packets {verdict}"


@contextlib.contextmanager
def freeze(role: int, disk: int, _: Cluster, nodes: list[Node]) -> Iterator[Fault]:
    with kernel.frozen(nodes[role].disks[disk]):
        fault = Fault([[node for node in nodes if node is not nodes[role]]])
        yield fault
        fault.evidence = f"a write hung for {time.monotonic() - fault.began:.0f} s"


@contextlib.contextmanager
def leave(remove: Callable[[Cluster, list[Node], bool], None], restarted: bool, cluster: Cluster, nodes: list[Node]) -> Iterator[Fault]:
    """Removes nodes. The fault begins when they can reach the members again."""
    remove(cluster, nodes, restarted)
    if restarted:
        for node in cluster.removed:
            node.kill()
            node.start()
        for node in cluster.removed:
            within(START_SECONDS, partial(require_answer_or_exit, node))
    fault = Fault([cluster.members])
    yield fault
    fault.evidence = ", ".join(f"removed {node.name} {'runs' if node.is_running() else 'exited'}" for node in cluster.removed)


def require_answer_or_exit(node: Node) -> None:
    if node.is_running():
        with contextlib.suppress(Refusal):
            node.page("ready")


@contextlib.contextmanager
def removing(cluster: Cluster, nodes: list[Node]) -> Iterator[None]:
    """Surrounds the step that removes the nodes, and proves that it did."""
    for node in nodes:
        cluster.mark_removed(node)
    yield
    within(START_SECONDS, partial(require_unlisted, cluster))


def require_unlisted(cluster: Cluster) -> None:
    listed = {node["id"] for node in cluster.members[0].status()["nodes"]}
    for node in cluster.removed:
        if node.id in listed:
            raise Failure(f"{node.name} is still a member")


def presumed_dead(cluster: Cluster, nodes: list[Node], killed: bool) -> contextlib.AbstractContextManager[None]:
    """Kills the nodes, or cuts them off. A node that is left running can pass for dead only behind a firewall."""
    if killed:
        for node in nodes:
            node.kill()
        return contextlib.nullcontext()
    others = [node for node in cluster.members if node not in nodes]
    return kernel.cut(links([*itertools.product(nodes, others), *itertools.product(others, nodes)], list(PORTS.values())), "rejected")


def decommission(cluster: Cluster, node: Node) -> None:
    with removing(cluster, [node]):
        for step in ["start", "finish"]:
            within(START_SECONDS, partial(cluster.members[0].admin, "POST", f"decommission/{step}", id=node.id))


def decommission_alive(cluster: Cluster, nodes: list[Node], _: bool) -> None:
    decommission(cluster, nodes[LEADER])


def decommission_dead(cluster: Cluster, nodes: list[Node], killed: bool) -> None:
    with presumed_dead(cluster, [nodes[FOLLOWER]], killed):
        decommission(cluster, nodes[FOLLOWER])


def replace(cluster: Cluster, nodes: list[Node], killed: bool) -> None:
    """The successor of a dead node takes its address. A running node keeps that, so its successor adopts snapshots of its drives."""
    old, successor = nodes[FOLLOWER], cluster.add_node()
    with presumed_dead(cluster, [old], killed), removing(cluster, [old]):
        if killed:
            successor.host, old.host = old.host, SPARE_HOST
        else:
            with old.paused():
                for drive, snapshot in zip(old.drives[1:], successor.drives[1:], strict=True):
                    kernel.run("cp", "--archive", drive, snapshot)
        cluster.join(successor)
        successor.await_start()


def recover(cluster: Cluster, nodes: list[Node], killed: bool) -> None:
    survivor, lost = nodes[FOLLOWER], [nodes[LEADER], nodes[THIRD]]
    with presumed_dead(cluster, lost, killed), removing(cluster, lost):
        logging.info("%s", kernel.run(*survivor.command("recover", f"--data={survivor.data}", "--yes")))
        survivor.await_start()
    # The two nodes are a majority of the old cluster. The manual warns that their writes are lost until they hear of the recovery.
    deadline = time.monotonic() + FENCE_SECONDS
    while time.monotonic() < deadline and any(succeeds(partial(node.page, "ready")) for node in lost):
        time.sleep(0.5)
