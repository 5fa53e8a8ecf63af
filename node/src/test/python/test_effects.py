"""Every route obeys a Deny of each of its effects and the suspension of accounts, or is a documented exception."""

import unittest

from effects import check, inventory, table
from effects.check import caller, versions
from effects.requests import Reply, Request, allow, deny
from effects.scenes import LOCK, REPLICA, TAGS, Imported, own
from effects.table import DELETES, LOCKS, METADATA, WRITES, Excepted, Proven, Route


class Table(unittest.TestCase):
    maxDiff = None

    def test_table_has_every_route_and_task(self):
        self.assertEqual([], inventory.route_problems(table.routes(), inventory.sources()))
        self.assertEqual([], inventory.task_problems(table.TASKS, inventory.sources()))

    def test_resumed_work_counts_its_crashes(self):
        self.assertEqual([], inventory.crash_problems(table.TASKS, table.COUNTED, table.UNCOUNTED, inventory.sources()))
        self.assertEqual(["new is neither counted nor excused.", "Old counts no crashes."],
                         inventory.crash_problems({"new": {WRITES: Excepted("Lifecycle")}}, {"Old": "old"}, {}, {"Old": ""}))

    def test_what_is_not_denied_here_has_a_reason_or_another_test(self):
        of_routes = [route.effects for route in table.routes()]
        self.assertTrue(all(effects and all(effects.values()) for effects in of_routes))
        guards = {guard for effects in [*of_routes, *table.TASKS.values()] for guard in effects.values()}
        self.assertEqual([], inventory.excuse_problems(guards))


class Routes(unittest.TestCase):
    maxDiff = None

    def test_routes_obey_denials(self):
        for route in filter(lambda route: route.actions, table.routes()):
            with self.subTest(f"{route.service} {route.name}"):
                self.assertEqual([], check.problems(route))


class ImportsAndReplicas(unittest.TestCase):
    SITE = allow(["s3:ListBucketVersions", "s3:PutObject", "s3:ImportObject", "s3:ReplicateObject", "s3:ReplicateTags"])

    def test_side_effects_need_no_allow(self):
        key, site = Imported().stored(REPLICA), caller(self.SITE)
        self.assertEqual(200, key.request("UpdateReplica", TAGS).send(site).status)
        self.assertIn("<UserTags>a=1<", key.listing().send(site).body)
        self.assertEqual(200, key.request("ImportObject", REPLICA, etag="other").send(site).status)

    def test_deny_of_what_stays_the_same_is_no_obstacle(self):
        update = Imported().stored(TAGS).request("UpdateReplica", TAGS | {"x-amz-object-lock-legal-hold": "ON"})
        self.assertEqual(200, update.send(caller(allow("*"), deny(["s3:*Tagging", "s3:PutObjectRetention"]))).status)
        self.assertEqual([("a=1", ["ON"])], list(versions(update).values()))

    def test_conditions_see_the_tags_of_the_version(self):
        tagged, plain = Imported().stored(TAGS), Imported().stored()
        actions = ["s3:GetObjectVersionTagging", "s3:PutObjectVersionTagging"]
        site = caller(self.SITE, deny(actions, Condition={"StringEquals": {"s3:ExistingObjectTag/a": "1"}}))
        self.assertEqual([False, True], [key.listing().send(site).has("<UserMetadata") for key in (tagged, plain)])
        self.assertIn("s3:PutObjectVersionTagging on resource", tagged.request("UpdateReplica").send(site).body)
        self.assertEqual(200, plain.request("UpdateReplica", TAGS).send(site).status)

    def test_listing_hides_only_the_state_of_denied_keys(self):
        hidden, shown = Imported().stored(LOCK | {"x-amz-tagging": "hidden=1"}), Imported().stored({"x-amz-tagging": "shown=1"})
        site = caller(self.SITE, deny("s3:ImportObject", f"arn:aws:s3:::{hidden.Bucket}/{hidden.Key}"))
        reply = own("GET", "import", shown.Bucket).send(site)
        self.assertEqual([True, False, True], [reply.has(text) for text in (hidden.Key, "hidden=1", "shown=1")])


class TheCheckFinds(unittest.TestCase):
    def test_a_deny_that_is_ignored(self):
        self.assertEqual(["PutObject ignores a Deny of s3:DeleteObject in an identity policy.",
                          "PutObject changes an object although it is denied."],
                         check.problems(Route("s3", "PutObject", {WRITES: "PutObject", DELETES: "DeleteObject"})))

    def test_an_effect_that_is_not_listed(self):
        for name, effect, actions in [("ImportObject/replacing", DELETES, table.IMPORTING),
                                      ("UpdateReplica/removing", LOCKS, table.REPLICATING + " BypassGovernanceRetention"),
                                      ("GetObjectTagging", METADATA, table.SAME)]:
            self.assertEqual([f"{name} {effect}, which the table does not say."], check.problems(Route("s3", name, {WRITES: actions})))

    def test_a_request_that_is_refused_anyway(self):
        self.assertRegex("".join(check.problems(Route("s3", "CopyObject", {WRITES: "PutObject"}))), "fails with its actions allowed: 403")

    def test_a_route_that_ignores_suspension(self):
        class Open(Request):
            def send(self, caller=None):
                return Reply(200, "", "")

        self.assertEqual(3, len(list(check.suspension_problems(Open(None, "Get", {}, {"Bucket": "a", "QueueUrl": "b"})))))

    def test_a_route_that_is_not_listed(self):
        routes = [route for route in table.routes() if route.operation != "UpdateReplica"] + [Route("sqs", "SendMessage", {})]
        self.assertEqual(
            ["pages /-/new is not in effects/table.py.", "s3 UpdateReplica is not in effects/table.py.", "sqs SendMessage is not served."],
            inventory.route_problems(routes, inventory.sources() | {"http/New": 'case "/-/new" ->'}))

    def test_a_task_that_is_not_listed(self):
        self.assertEqual(["A:new-task is not in effects/table.py.", "B is not in effects/table.py.", "C starts no task."],
                         inventory.task_problems({"C": {}}, {"A": 'tasks.every(PAUSE, "new task", work)', "B": "Thread.ofVirtual()"}))

    def test_an_excuse_without_a_reason(self):
        self.assertEqual(["The manual has no exception Whim.", "There is no test absentProof."],
                         inventory.excuse_problems([Excepted("Whim"), Proven("s3:PutObject", "absentProof")]))


if __name__ == "__main__":
    unittest.main()
