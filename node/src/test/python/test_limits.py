"""Input at each limit of the manual is accepted, more is refused quickly and clearly, and another account is served all the while."""

import functools
import os
import re
import time
import unittest
from unittest import mock

from effects.requests import Reply
from limits import check, latency, node, of_iam, of_requests, of_s3, pages
from limits.check import Count, NoInput, Size, Tested
from limits.inputs import signed
from limits.table import TABLE
from model_walk.api import ROOT, s3

# Larger counts take too long for CI.
SHORT_COUNT_MAX = 100


def probes(kind):
    only = os.environ.get("COFFER_LIMITS_ONLY", "")
    return [(name, probe, limit) for name, probe, limit in check.probes(pages.rows(), TABLE)
            if isinstance(probe, kind) and re.search(only, name)]


def begin_alone():
    node.small_object(ROOT)
    s3("ListBuckets")
    time.sleep(node.COMPANY_SECONDS)


class Checked(unittest.TestCase):
    maxDiff = None

    def hold(self, chosen, problems=check.problems):
        self.assertEqual("", "".join(f"\n{name}: {problem}" for name, probe, limit in chosen for problem in problems(probe, limit)))


class Table(Checked):
    def test_table_has_every_row(self):
        self.assertEqual([], check.table_problems(pages.rows(), TABLE))

    def test_rows_and_numbers_are_read(self):
        page = "# A\n\n## B\n\n| Item | Limit |\n|---|---|\n| [C](d.md#e) | 1,024 in S3, [2 KiB](f2.md) or 3 million |\n"
        self.assertEqual([("B", "C", [1024, 2048, 3_000_000])], [(*row[:2], pages.numbers(row[2])) for row in pages.rows_of(page)])

    def test_missing_and_outdated_entries_are_found(self):
        table = {"Empty": [], "Gone": [NoInput("a duration")], "Known*": [Tested("absentTest")]}
        self.assertEqual(["New is not in limits/table.py.", "Empty is not in limits/table.py.", "Gone is not in the manual.",
                          "There is no test absentTest."], check.table_problems({"New": "1", "Empty": "1", "Known too": "1"}, table))

    def test_slow_or_failing_neighbour_is_found(self):
        results = [latency.Result(0.004, "slow", 1, 0), latency.Result(0.002, "fine", 1, 0), latency.Result(0.001, "failing", 1, 1)]
        self.assertEqual(["slow", "failing"], latency.misses(0.001, results))


class Limits(Checked):
    def test_sizes(self):
        self.hold(probes(Size))

    def test_crowds(self):
        heavy = [(name, probe, limit) for name, probe, limit in probes(Size) if probe.heavy]
        begin_alone()
        self.hold(heavy, check.crowd_problems)

    def test_small_counts(self):
        self.hold((name, probe, limit) for name, probe, limit in probes(Count) if limit <= SHORT_COUNT_MAX)

    def test_memory_of_an_account(self):
        add = of_iam.memory()
        with node.Neighbour(0.05) as neighbour:
            refusal = next(reply for reply in map(add, range(1000)) if reply.status != 200)
        self.assertRegex(refusal.body, "LimitExceeded.*" + check.MEMORY_QUOTA)
        self.assertEqual([], neighbour.failures)

    def test_long_answers_that_nobody_reads(self):
        """Together they are longer than the heap."""
        send = of_requests.overlong_keys(1_280_000)
        begin_alone()
        with node.unpaced_neighbour() as neighbour, node.unread_answers():
            statuses = {send().status for _ in range(26)}
        self.assertEqual(([], {200}), (neighbour.failures, statuses - {503}))

    def test_long_configurations_that_stalled_downloads_hold(self):
        """The rules of two buckets fit, in any number of revisions, and the owner can still change the third."""
        first, second, third = (of_s3.bucket_with_long_rules() for _ in range(3))
        block = "<PublicAccessBlockConfiguration><BlockPublicAcls>false</BlockPublicAcls></PublicAccessBlockConfiguration>"
        requests = [("GET", f"/{first}/k"), ("GET", f"/{second}/k"), ("PUT", f"/{first}?publicAccessBlock", block),
                    ("GET", f"/{first}/k"), ("GET", f"/{third}/k"), ("PUT", f"/{third}?publicAccessBlock", block)]
        with node.Neighbour(0.05) as neighbour, node.unread_answers():
            statuses = [signed(*request)().status for request in requests]
        self.assertEqual(([], [200, 200, 200, 200, 503, 200]), (neighbour.failures, statuses))
        self.assertIn(200, (signed("GET", f"/{third}/k")().status for _ in range(30)))


class LargeCounts(Checked):
    def test_large_count(self):
        """Each needs a node of its own, since the accounts share a quota of memory."""
        large = [(name, probe, limit) for name, probe, limit in probes(Count) if limit > SHORT_COUNT_MAX]
        self.hold(large[int(os.environ["COFFER_TURN"]):][:1])
        print(f"Turns left: {max(0, len(large) - int(os.environ['COFFER_TURN']) - 1)}.")


class Latency(Checked):
    def test_another_account_stays_fast(self):
        requests = [(name, functools.partial(probe.make, limit - probe.slack)) for name, probe, limit in probes(Size)]
        alone, results = latency.measure([("A plain GET, for comparison", of_requests.get), *requests], int(os.environ["COFFER_SENDERS"]))
        print(latency.report(alone, results), flush=True)
        self.assertEqual(0, len(latency.misses(alone, results)), f"inputs with a failure or more than {latency.TIMES_MAX} times the p99")


class TheCheckFinds(Checked):
    KEY = Size(of_s3.key, "KeyTooLongError", far=2)

    def finds(self, expected, probe, limit, **more):
        self.assertRegex("\n".join(check.problems(probe, limit, **more)), expected)

    def test_a_wrong_number(self):
        self.finds("^1025 gets 400 .*KeyTooLongError.*$", self.KEY, 1025)
        self.finds("^1024 gets 200$", self.KEY, 1023)
        self.finds("^3 gets 200$", Count(of_s3.inventories, "TooMany"), 2)
        self.finds("^1 gets 400", Count(lambda: lambda number: of_s3.key(2000)(), "KeyTooLong"), 2)

    def test_a_refusal_for_another_cause(self):
        self.finds("^1025 gets 400 .*\n2048 gets 400 ", self.KEY._replace(refusal="MetadataTooLarge"), 1024)

    def test_a_costly_refusal(self):
        with mock.patch.object(check, "REFUSED_SECONDS_MAX", -1):
            self.finds("^1025 takes more than", self.KEY, 1024)

    def test_a_failure_in_a_crowd(self):
        self.assertEqual(["One of 8 at once gets 500"], check.crowd_problems(Size(lambda size: lambda: Reply(500, "", ""), ""), 1))

    def test_a_neighbour_that_is_not_served(self):
        self.finds("^Another account gets 404", self.KEY, 1024, neighbour="/absent/key")

    def test_a_node_that_is_gone(self):
        self.finds("^The node does not answer", Size(lambda size: mock.Mock(side_effect=ConnectionResetError), ""), 1)


if __name__ == "__main__":
    unittest.main()
