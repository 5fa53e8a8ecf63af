"""Tests check-disks without a JVM. Each check must fail when a store in memory has the defect that it looks for."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

from client import Refusal
from disks import damage, kinds
from disks.cells import Cell, Topology, select, shuffled
from disks.checks import Checks
from disks.contents import Contents, Forbidden, Object
from disks.damage import BLOCK, Damage
from disks.host import Exit, Host
from disks.io_errors import IoErrors, Mode
from disks.matrix import passed_cells
from disks.trial import Outcome, Trial
from waiting import Failure, Violation

OBJECTS = [Object("/faults/inline", 100), *(Object(f"/faults/packed{number}", 20_000) for number in range(3))]
JOURNAL = "data/chunks/journal/#.journal"


class MemoryStore:
    """A store and its client. The defects show from the step `since` on, until `recover` if one of them is "recoverable"."""

    def __init__(self, topology, folder, defects, since):
        self.topology, self.folder, self.defects, self.since = topology, folder, defects, since
        self.client, self.host = self, SimpleNamespace(io_errors=IoErrors(folder / "io-errors"))
        self.objects = {stored.path: stored.content() for stored in OBJECTS}
        self.steps = set()

    def has(self, defect):
        return defect in self.defects and self.since in self.steps and not ("recoverable" in self.defects and "recover" in self.steps)

    def load_template(self):
        self.steps.add("damage")
        for name in (JOURNAL, "data/identity", "backup/packs/#"):
            file = self.folder / name.replace("#", "1")
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text("content")

    def start(self):
        Exit(not self.has("no start"), "").require("start")

    def start_if_exited(self):
        pass

    def stop(self, *nodes):
        self.steps.add("restart")

    def lose_redundancy(self, disk):
        self.steps.add("further loss")

    def recover(self):
        self.steps.add("recover")
        return Exit(True, "")

    def verify_backup(self):
        return Exit(True, "")

    def restore_backup(self):
        return Exit(not self.has("no restore"), "")

    def page(self, name):
        return b""

    def status(self):
        return {"conditions": [{"name": "BLOBS_LOST", "severity": "ERROR", "summary": "", "next": ""}] * self.has("unhealthy")}

    def deep_check(self):
        return [{"bucket": "faults", "key": "packed0"}] * self.has("finding")

    def s3(self, method, path, body=b"", key=None, headers=None):
        disk_fails = self.host.io_errors.control.mode == Mode.WRITE
        if self.has(path.rpartition("/")[2]) or (method == "PUT" and (self.has("no writes") or disk_fails)):
            raise Refusal(500, path)
        if method == "PUT":
            self.objects[path] = body
            return b""
        if path == "/faults":
            return b"" if self.has("empty listing") else "".join(f"<Key>{name[8:]}</Key>" for name in self.objects).encode()
        if self.has("vanished") or (path not in self.objects and not self.has("revived")):
            raise Refusal(404, path)
        return b"other" if self.has("wrong bytes") else self.objects.get(path)


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()


class ChecksTest(InFolder):
    def verdict(self, topology, *defects, since="damage", kind=JOURNAL, how=Damage.FLIP):
        """Returns the outcome, or the name of the check that fails."""
        contents = Contents({stored.path: stored for stored in OBJECTS}, [Forbidden("deleted", "GET", "/faults/deleted")])
        checks = Checks(MemoryStore(topology, self.folder, defects, since), contents, timeout=0)
        try:
            return Trial(Cell(topology, False, how, kind), checks).run()
        except (Failure, Violation) as failure:
            return str(failure).partition(":")[0]

    def test_a_sound_store_passes(self):
        for topology in Topology:
            self.assertEqual(Outcome.INTACT, self.verdict(topology))

    def test_with_redundancy_each_defect_fails_its_check(self):
        for check, *defects in [
            ("start", "no start", "recoverable"),
            ("answers", "wrong bytes"),
            ("answers", "vanished"),
            ("answers", "empty listing"),
            ("revival", "revived"),
            ("status", "no writes"),
            ("status", "packed0"),
            ("writes", "no writes", "unhealthy"),
            ("loss", "packed0", "unhealthy", "finding"),
            ("healing", "unhealthy"),
            ("healing", "finding"),
        ]:
            with self.subTest(defects):
                self.assertEqual(check, self.verdict(Topology.SIX, *defects))

    def test_without_redundancy_only_what_the_damage_covers_may_be_lost(self):
        reported = ("unhealthy", "finding")
        self.assertEqual(Outcome.LOSS, self.verdict(Topology.ONE, "packed0", *reported))
        self.assertEqual("loss", self.verdict(Topology.ONE, "packed0", "packed1", "packed2", *reported))
        self.assertEqual("loss", self.verdict(Topology.ONE, "inline", *reported))
        self.assertEqual("loss", self.verdict(Topology.ONE, "packed0", *reported, kind="data/identity"))

    def test_a_loss_must_be_reported(self):
        self.assertEqual("status", self.verdict(Topology.ONE, "packed0", "unhealthy"))
        self.assertEqual("status", self.verdict(Topology.ONE, "packed0", "finding"))

    def test_recover_must_help(self):
        self.assertEqual(Outcome.RECOVERED, self.verdict(Topology.ONE, "no start", "recoverable"))
        self.assertEqual("start", self.verdict(Topology.ONE, "no start"))

    def test_defects_that_show_later_are_found(self):
        self.assertEqual("start", self.verdict(Topology.ONE, "no start", since="restart"))
        self.assertEqual("redundancy", self.verdict(Topology.SIX, "packed0", since="further loss"))

    def test_a_failing_disk_must_show(self):
        self.assertEqual("status", self.verdict(Topology.ONE, how=Damage.EIO_WRITE))

    def test_a_verified_backup_must_restore(self):
        self.assertEqual("backup", self.verdict(Topology.BACKUP, "no restore", kind="backup/packs/#"))

    def test_a_fault_that_nothing_meets_is_counted_apart(self):
        self.assertEqual(Outcome.UNREACHED, self.verdict(Topology.ONE, how=Damage.EIO_READ))
        self.assertEqual(Outcome.UNREACHED, self.verdict(Topology.ONE, kind="data/absent"))


class HostTest(InFolder):
    def stop_with(self, script):
        host = Host(self.folder, self.folder, self.folder)
        host.command, host.hang_seconds = ["sh", "-c", script], 0.1 if "sleep" in script else 60
        self.addCleanup(host.kill)
        host.call(["stop", "data"]).require("stop")

    def test_an_error_an_exit_and_a_hang_fail(self):
        self.stop_with("read request; echo 0 >&0")
        self.assertRaisesRegex(Failure, "^stop", self.stop_with, "read request; echo 1 >&0")
        self.assertRaisesRegex(Failure, "^stop", self.stop_with, "exit")
        self.assertRaisesRegex(Violation, "^hang", self.stop_with, "ulimit -c 0; exec sleep 60")


class DamageTest(InFolder):
    def test_each_damage_changes_the_content_in_its_own_way(self):
        file, original = self.folder / "file", b"x" * 3 * BLOCK + bytes(9 * BLOCK)
        results = {original}
        for how in set(damage.distinct_damages(original)) - {Damage.EIO_READ}:
            file.write_bytes(original)
            damage.apply(how, file, None)
            results.add(file.read_bytes() if file.exists() else None)
        self.assertEqual(7, len(results))

    def test_the_library_fails_only_the_chosen_calls(self):
        library, file, io_errors = self.folder / "library.so", self.folder / "7.log", IoErrors(self.folder / "io-errors")
        source = Path(__file__).parent / "disks/io_errors.c"
        subprocess.run(["cc", "-std=gnu23", "-shared", "-fPIC", "-o", library, source, "-ldl"], check=True)
        file.write_bytes(bytes(3 * BLOCK))

        def failures(*calls):
            environment = os.environ | {"LD_PRELOAD": str(library), "IO_ERRORS": str(io_errors.file)}
            programs = [f"import os; fd = os.open('{file}', os.O_RDWR); os.{call}" for call in calls]
            runs = [subprocess.run([sys.executable, "-Sc", program], env=environment, capture_output=True) for program in programs]
            return [call for call, run in zip(calls, runs, strict=True) if b"Errno 5" in run.stderr]

        read, write, flush = f"pread(fd, 1, {BLOCK})", f"pwrite(fd, b'x', {BLOCK})", "fsync(fd)"
        io_errors.fail_reads(file, BLOCK)
        self.assertEqual([read], failures("read(fd, 1)", f"pread(fd, 1, {2 * BLOCK})", read, write, read))
        for mode, pattern, expected in [(Mode.WRITE, "*.log", [write]), (Mode.FLUSH, "*.log", [flush]), (Mode.WRITE, "*.sst", [])]:
            io_errors.begin(mode, self.folder / pattern)
            self.assertEqual(expected, failures(read, write, flush))
            self.assertEqual(len(expected), io_errors.count())


class CellsTest(unittest.TestCase):
    CELLS = [Cell(Topology.ONE, False, how, kind) for how in Damage for kind in "abc"]

    def test_kinds_have_no_numbers_or_ids(self):
        for path, kind in {
            "index/region/MANIFEST-000005": "index/#/MANIFEST-#",
            "raft/1234abcd-12ab-34cd-56ef-1234567890ab/current/log_0-17": "raft/#/current/log_#",
            "chunks/blobs/4e/03abcdef0123.blob": "chunks/blobs/#/#.blob",
            "chunks/db/CURRENT": "chunks/db/CURRENT",
        }.items():
            self.assertEqual(kind, kinds.kind_of(path))

    def test_the_first_cells_cover_all_kinds(self):
        for seed in range(20):
            self.assertEqual(set("abc"), {cell.kind for cell in shuffled(self.CELLS, seed)[:3]})
            self.assertEqual(shuffled(self.CELLS, seed), shuffled(reversed(self.CELLS), seed))

    def test_a_pattern_that_matches_nothing_is_refused(self):
        with self.assertRaises(Failure):
            select(self.CELLS, ["one/*", "one/*/flop/*"])

    def test_a_resumed_run_repeats_failed_cells(self):
        self.assertEqual({"one/a"}, passed_cells("intact 2 s one/a\nFAILED 9 s one/b start: refused\none 2 2 1 0\n"))


if __name__ == "__main__":
    unittest.main()
