"""The steps of one cell."""

import contextlib
import enum
import logging

from waiting import Violation, succeeds

from disks import damage, kinds
from disks.cells import Cell, Loss, Topology
from disks.checks import Checks
from disks.contents import NOISE
from disks.damage import WRITE_ERRORS, Damage

SIZES_OF_ALL_FORMS = (100, 12_000, 20_000, 140_000, len(NOISE))


class Outcome(enum.StrEnum):
    INTACT = "intact"
    RECOVERED = "recovered"
    LOSS = "loss"
    UNREACHED = "unreached"
    FAILED = "FAILED"


class Trial:
    def __init__(self, cell: Cell, checks: Checks) -> None:
        self.cell, self.checks, self.store = cell, checks, checks.store
        self.io_errors = self.store.host.io_errors
        self.disk = cell.kind.partition("/")[0]

    def run(self) -> Outcome:
        """Raises a Failure or a Violation if a check fails."""
        self.store.load_template()
        if self.cell.running:
            self.store.start()
            self.checks.eventually("set-up", self.checks.require_health)
            self.checks.eventually("set-up", self.checks.write)
        if not self.inject():
            return Outcome.UNREACHED
        self.checks.allowed_loss = self.cell.allowed_loss()
        if self.cell.topology != Topology.BACKUP:
            self.use_store()
        elif self.cell.running:
            self.back_up_again()
        else:
            self.restore()
        if self.checks.unreadable:
            return Outcome.LOSS
        if self.cell.damage in (Damage.EIO_READ, *WRITE_ERRORS) and self.io_errors.count() == 0:
            return Outcome.UNREACHED
        return Outcome.INTACT if self.checks.salvage_report is None else Outcome.RECOVERED

    def inject(self) -> bool:
        if self.cell.damage.fails_writes():
            logging.info("STEP %s: %s", self.cell.damage, self.cell.kind)
            self.io_errors.begin(WRITE_ERRORS[self.cell.damage], self.store.folder / kinds.pattern_of(self.cell.kind))
            return True
        # A compaction may replace the file between the search and the damage.
        for _ in range(3):
            file = kinds.largest_files(self.store.folder / self.disk).get(self.cell.kind)
            with contextlib.suppress(FileNotFoundError):
                if file and damage.apply(self.cell.damage, file[0], self.io_errors):
                    return True
        return False

    def use_store(self) -> None:
        if self.cell.damage.fails_writes():
            self.use_failing_disk()
        else:
            self.checks.may_recover = self.cell.topology == Topology.ONE
        self.checks.serves_or_recovers()
        has_spares = self.cell.topology in (Topology.SIX, Topology.CLUSTER)
        # Caches hide damage from a running node, and a repair must outlast a restart.
        if self.cell.running or not has_spares:
            self.store.stop("data")
            self.checks.serves_or_recovers()
        if has_spares:
            self.store.lose_redundancy(self.disk)
            self.checks.reads("redundancy")

    def use_failing_disk(self) -> None:
        """A node may refuse to start or to write while its disk fails, but it must not claim health. Then the disk works again."""
        if succeeds(self.store.start):
            self.checks.writes_or_says_so(SIZES_OF_ALL_FORMS)
            if self.cell.topology == Topology.SIX:
                self.checks.reads("loss")
            if self.io_errors.count() == 0:
                # A small store writes its tables only when it stops.
                self.store.stop("data")
        self.io_errors.end()
        logging.info("STEP the disk works again, after %d errors", self.io_errors.count())

    def back_up_again(self) -> None:
        """While the store exists, the next backup must be whole."""
        if self.cell.damage.fails_writes():
            succeeded = self.store.back_up().succeeded
            self.io_errors.end()
        else:
            self.store.verify_backup()
            succeeded = False
        if not succeeded:
            self.store.back_up().require("backup")
        self.store.restore_backup().require("backup")
        self.checks.serves()

    def restore(self) -> None:
        verified = self.store.verify_backup().succeeded
        if self.store.restore_backup().succeeded:
            self.checks.allowed_loss = Loss()
        elif verified:
            raise Violation("backup: it was verified, but cannot be restored")
        else:
            salvage = self.store.restore_backup("--skip-damaged")
            self.checks.salvage_report = salvage.output
            # A start on an empty folder would create a new store.
            if not (self.store.folder / "data/identity").exists():
                salvage.require("backup")
        self.checks.serves()
