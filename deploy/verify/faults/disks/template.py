"""Fills the store that all cells of a topology copy, and finds those cells."""

from functools import partial

from waiting import Failure, succeeds

from disks import kinds
from disks.cells import Cell, Topology
from disks.checks import Checks
from disks.damage import WRITE_ERRORS, distinct_damages
from disks.io_errors import Trace
from disks.store import LOST_DISKS, Store
from disks.trial import SIZES_OF_ALL_FORMS

TABLES_PER_COMPACTION = 4


def fill(checks: Checks) -> None:
    store = checks.store
    store.create()
    checks.eventually("set-up", checks.require_health)
    keys = checks.contents.fill(store.client)
    for _ in range(TABLES_PER_COMPACTION):
        add_table(checks)
        if succeeds(partial(require_compaction, store)):
            break
    checks.eventually("set-up", partial(require_compaction, store))
    if store.topology == Topology.ONE:
        # The stop below adds one more table. The restart in each cell then causes a compaction, which meets the damage.
        for _ in range(TABLES_PER_COMPACTION - 2):
            add_table(checks)
    checks.contents.amend(store.client, keys)
    # On a busy machine an upload may go on without a slow drive. Repair must have added those pieces.
    checks.eventually("set-up", partial(require_all_pieces, store))
    if store.topology == Topology.BACKUP:
        store.back_up().require("backup")
    store.stop()
    if store.topology == Topology.DEGRADED:
        store.erase(*LOST_DISKS)
    store.save_template()


def add_table(checks: Checks) -> None:
    """The index writes its new rows to a table when the node stops."""
    checks.write((100,))
    checks.store.stop()
    checks.store.start()
    checks.eventually("set-up", checks.require_health)


def require_compaction(store: Store) -> None:
    if not any(store.folder.glob("data/index/*/*.blob")):
        raise Failure("no compaction has moved the long rows of the index to a .blob file")


def require_all_pieces(store: Store) -> None:
    if findings := store.client.deep_check():
        raise Failure(f"the deep check finds {findings[0]}")


def find_cells(checks: Checks) -> set[Cell]:
    """Runs the checks without any damage, and notes which files exist, and which are written and flushed."""
    store = checks.store
    store.load_template()
    cells = cells_of_files(store, running=False)
    with store.host.io_errors.traced() as during_start:
        store.start()
        checks.eventually("set-up", checks.require_health)
    with store.host.io_errors.traced() as after_start:
        checks.serves()
        cells |= cells_of_files(store, running=True)
        checks.write(SIZES_OF_ALL_FORMS)
        if store.topology == Topology.BACKUP:
            store.back_up().require("backup")
        store.stop()
    if not any(path.suffix == ".sst" for _, path in after_start):
        raise Failure("the preloaded library does not see RocksDB's writes")
    return cells | cells_of_writes(store, during_start, running=False) | cells_of_writes(store, after_start, running=True)


def damaged_disks(store: Store) -> list[str]:
    """The first further drive has a mirror, and so every kind of file that the others have."""
    return ["backup"] if store.topology == Topology.BACKUP else [disk for disk in store.disks if disk in ("data", "drive")]


def cells_of_files(store: Store, running: bool) -> set[Cell]:
    return {
        Cell(store.topology, running, damage, kind)
        for disk in damaged_disks(store)
        for kind, (_, content) in kinds.largest_files(store.folder / disk).items()
        for damage in distinct_damages(content)
    }


def cells_of_writes(store: Store, trace: Trace, running: bool) -> set[Cell]:
    damages = {mode: damage for damage, mode in WRITE_ERRORS.items()}
    return {
        Cell(store.topology, running, damages[mode], kinds.kind_of(str(path.relative_to(store.folder))))
        for mode, path in trace
        if any(path.is_relative_to(store.folder / disk) for disk in damaged_disks(store))
    }
