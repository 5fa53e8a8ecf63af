"""What is tried, in which order, and what each cell may lose."""

import enum
import hashlib
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatchcase

from waiting import Failure

from disks.contents import Form
from disks.damage import Damage


class Topology(enum.StrEnum):
    ONE = "one"
    SIX = "six"
    DEGRADED = "degraded"
    CLUSTER = "cluster"
    BACKUP = "backup"


@dataclass(frozen=True)
class Loss:
    """The objects that a damage may cost: their forms, and their number if it is limited."""

    forms: frozenset[Form] = frozenset()
    count: int | None = None

    def covers(self, lost: list[Form]) -> bool:
        return self.forms.issuperset(lost) and (self.count is None or len(lost) <= self.count)


@dataclass(frozen=True)
class Cell:
    topology: Topology
    running: bool
    damage: Damage
    kind: str

    @property
    def name(self) -> str:
        return f"{self.topology}/{'running' if self.running else 'stopped'}/{self.damage}/{self.kind}"

    def has_redundancy(self) -> bool:
        match self.topology:
            case Topology.ONE:
                return False
            case Topology.SIX | Topology.CLUSTER:
                return True
            case Topology.DEGRADED:
                # No shard is to spare, but the keys, log and index still have their mirrors.
                return "/chunks/" not in self.kind
            case Topology.BACKUP:
                return self.running

    def allowed_loss(self) -> Loss:
        """Only files that hold objects or their rows may cost any. A new kind of file may therefore cost nothing."""
        if self.has_redundancy() or self.damage.fails_writes():
            return Loss()
        one_block = self.damage not in (Damage.TRUNCATED, Damage.MISSING)
        # A block can hold the end of one object and the beginning of the next.
        neighbours = 2 if one_block else None
        losses = {
            "*/chunks/blobs/#/#.blob": Loss(frozenset({Form.FILE}), 1),
            "*/chunks/journal/#.journal": Loss(frozenset({Form.PACKED}), neighbours),
            "*/chunks/db/#.sst": Loss(frozenset({Form.PACKED}), neighbours),
            "*/index/#/#.blob": Loss(frozenset({Form.INLINE}), neighbours),
            # A block of the disk overlaps two blocks of a table, with up to six of the workload's rows in each.
            "*/index/#/#.sst*": Loss(frozenset(Form), 12 if one_block else None),
            "backup/packs/#": Loss(frozenset({Form.PACKED, Form.FILE})),
            "backup/directories/#": Loss(frozenset({Form.PACKED, Form.FILE})),
        }
        return next((loss for pattern, loss in losses.items() if fnmatchcase(self.kind, pattern)), Loss())


def topologies_of(patterns: list[str]) -> list[Topology]:
    return [topology for topology in Topology if any(names_topology(pattern, topology) for pattern in patterns)]


def names_topology(pattern: str, topology: Topology) -> bool:
    return fnmatchcase(topology, pattern.partition("/")[0])


def select(cells: list[Cell], patterns: list[str]) -> set[Cell]:
    selected: set[Cell] = set()
    for pattern in patterns:
        matches = {cell for cell in cells if names_topology(pattern, cell.topology) and fnmatchcase(cell.name, pattern)}
        if not matches:
            raise Failure(f"no cell matches {pattern}; --list prints their names")
        selected |= matches
    return selected


def shuffled(cells: Iterable[Cell], seed: int) -> list[Cell]:
    """Every kind has its turn before any has another. The order comes from hashes, so a new kind does not reorder the others."""
    turns: Counter[str] = Counter()
    turn_of: dict[Cell, int] = {}
    for cell in sorted(cells, key=lambda cell: hashlib.sha256(f"{seed} {cell.name}".encode()).digest()):
        turns[cell.kind] += 1
        turn_of[cell] = turns[cell.kind]
    return sorted(turn_of, key=lambda cell: turn_of[cell])
