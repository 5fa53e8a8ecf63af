"""Queues by boto3, and by the forms that older SDKs post."""

import concurrent.futures
import hashlib
import json
import os
import time
import unittest
import urllib.error
import urllib.parse
import urllib.request
import uuid
from xml.etree import ElementTree

import boto3
from botocore.auth import SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.exceptions import ClientError
from test_quotas import manage

ENDPOINT = os.environ["AWS_ENDPOINT_URL"]
assert ENDPOINT.startswith("http://127.0.0.1:"), ENDPOINT
ROOT = boto3.Session()
GUEST = boto3.Session("AKIDGUEST", os.environ["AWS_SECRET_ACCESS_KEY"])
SQS, S3 = ROOT.client("sqs"), ROOT.client("s3")
NO_QUEUE = "AWS.SimpleQueueService.NonExistentQueue"


def form(url, **parameters):
    body = urllib.parse.urlencode({"Version": "2012-11-05", **parameters}).encode()
    request = AWSRequest("POST", url, {"Content-Type": "application/x-www-form-urlencoded"}, body)
    SigV4Auth(ROOT.get_credentials(), "sqs", "us-east-1").add_auth(request)
    try:
        with urllib.request.urlopen(urllib.request.Request(url, body, dict(request.headers))) as answer:
            return ElementTree.fromstring(answer.read())
    except urllib.error.HTTPError as refused:
        with refused:
            return ElementTree.fromstring(refused.read())


def key_of(message):
    return urllib.parse.unquote_plus(json.loads(message["Body"])["Records"][0]["s3"]["object"]["key"])


class Queues(unittest.TestCase):
    def setUp(self):
        self.name = "q" + uuid.uuid4().hex
        self.url = SQS.create_queue(QueueName=self.name)["QueueUrl"]
        self.arn = self.attributes("QueueArn")["QueueArn"]

    def attributes(self, *names):
        return SQS.get_queue_attributes(QueueUrl=self.url, AttributeNames=names).get("Attributes", {})

    def counts(self):
        shown = self.attributes("All")
        return int(shown["ApproximateNumberOfMessages"]), int(shown["ApproximateNumberOfMessagesNotVisible"])

    def configure(self, **attributes):
        SQS.set_queue_attributes(QueueUrl=self.url, Attributes=attributes)

    def allow(self, principal, action, **more):
        statement = {"Effect": "Allow", "Principal": principal, "Action": action, "Resource": self.arn, **more}
        self.configure(Policy=json.dumps({"Version": "2012-10-17", "Statement": [statement]}))

    def subscribe(self, s3=S3):
        s3.create_bucket(Bucket=self.name)
        self.notify(s3)

    def notify(self, s3):
        rules = {"QueueConfigurations": [{"QueueArn": self.arn, "Events": ["s3:ObjectCreated:*"]}]}
        s3.put_bucket_notification_configuration(Bucket=self.name, NotificationConfiguration=rules)
        (test,) = self.receive()
        self.assertEqual("s3:TestEvent", json.loads(test["Body"])["Event"])
        SQS.delete_message(QueueUrl=self.url, ReceiptHandle=test["ReceiptHandle"])

    def put(self, *keys):
        for key in keys:
            S3.put_object(Bucket=self.name, Key=key, Body=b"x")

    def receive(self, **more):
        return SQS.receive_message(QueueUrl=self.url, MaxNumberOfMessages=10, **more).get("Messages", [])

    def refused(self, code, call, **parameters):
        with self.assertRaises(ClientError) as caught:
            call(**parameters)
        self.assertEqual(code, caught.exception.response["Error"]["Code"], caught.exception)

    def test_message_is_hidden_until_it_is_released_or_deleted(self):
        self.subscribe()
        keys = ["a b+c", 'line\n"<&>', "ключ/鍵"]
        self.put(*keys)
        first = self.receive()
        self.assertEqual(keys, [key_of(message) for message in first])
        self.assertEqual(hashlib.md5(first[2]["Body"].encode()).hexdigest(), first[2]["MD5OfBody"])
        self.assertEqual(([], (0, 3)), (self.receive(), self.counts()))

        release = {"QueueUrl": self.url, "ReceiptHandle": first[1]["ReceiptHandle"], "VisibilityTimeout": 0}
        SQS.change_message_visibility(**release)
        (again,) = self.receive(MessageSystemAttributeNames=["ApproximateReceiveCount"])
        self.assertEqual(first[1]["MessageId"], again["MessageId"])
        self.assertEqual({"ApproximateReceiveCount": "2"}, again["Attributes"])
        self.refused("InvalidParameterValue", SQS.change_message_visibility, **release)

        handles = [message["ReceiptHandle"] for message in first] + ["0" * 64]
        entries = [{"Id": str(at), "ReceiptHandle": handle} for at, handle in enumerate(handles)]
        extensions = [{**entry, "VisibilityTimeout": 60} for entry in entries]
        extended = SQS.change_message_visibility_batch(QueueUrl=self.url, Entries=extensions)
        self.assertEqual(["0", "2"], [entry["Id"] for entry in extended["Successful"]])
        self.assertEqual(["ReceiptHandleIsInvalid"] * 2, [entry["Code"] for entry in extended["Failed"]])
        deleted = SQS.delete_message_batch(QueueUrl=self.url, Entries=entries)
        self.assertEqual([("3", "ReceiptHandleIsInvalid")], [(one["Id"], one["Code"]) for one in deleted["Failed"]])
        self.assertEqual((0, 0), self.counts())

    def test_each_long_poll_gets_a_message_of_its_own(self):
        self.subscribe()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            polls = [pool.submit(SQS.receive_message, QueueUrl=self.url, WaitTimeSeconds=20) for _ in range(3)]
            time.sleep(0.3)
            self.put("a", "b", "c")
            self.assertEqual({"a", "b", "c"}, {key_of(poll.result()["Messages"][0]) for poll in polls})

    def test_new_queue_inherits_neither_messages_nor_handles(self):
        self.subscribe()
        self.put("purged")
        SQS.purge_queue(QueueUrl=self.url)
        self.put("a", "b")
        (message,) = SQS.receive_message(QueueUrl=self.url)["Messages"]
        self.assertEqual("a", key_of(message))
        SQS.delete_queue(QueueUrl=self.url)
        with self.assertRaises(SQS.exceptions.QueueDoesNotExist):
            self.receive()
        SQS.create_queue(QueueName=self.name)
        self.assertEqual((0, 0), self.counts())
        self.refused("ReceiptHandleIsInvalid", SQS.delete_message, QueueUrl=self.url, ReceiptHandle=message["ReceiptHandle"])

    def test_full_queue_refuses_writes(self):
        self.subscribe()
        self.configure(CofferMaximumBacklogSize="8192")
        once = ROOT.client("s3", config=Config(retries={"total_max_attempts": 1}))
        write = {"Bucket": self.name, "Key": "k" * 1000, "Body": b""}
        self.refused("SlowDown", lambda: [once.put_object(**write) for _ in range(10)])
        SQS.purge_queue(QueueUrl=self.url)
        once.put_object(**write)

    def test_policy_admits_a_foreign_bucket_and_shuts_it_out_again(self):
        guest = GUEST.client("s3")
        self.refused("InvalidArgument", self.subscribe, s3=guest)
        source = {"ArnEquals": {"aws:SourceArn": "arn:aws:s3:::" + self.name}}
        for principal in ("*", {"Service": "s3.amazonaws.com"}):
            self.allow(principal, "SQS:SendMessage", Condition=source)
            self.notify(guest)
        guest.put_object(Bucket=self.name, Key="admitted")
        self.configure(Policy="")
        guest.put_object(Bucket=self.name, Key="shut out")
        self.assertEqual(["admitted"], [key_of(message) for message in self.receive()])

    def test_other_account_needs_the_policy_and_never_manages(self):
        guest = GUEST.client("sqs")
        for url in (self.url, self.url + "-absent"):
            self.refused("AccessDenied", guest.receive_message, QueueUrl=url)
        self.allow({"AWS": "111111111111"}, "sqs:*")
        self.assertNotIn("Messages", guest.receive_message(QueueUrl=self.url))
        self.refused("AccessDenied", guest.delete_queue, QueueUrl=self.url)
        self.assertNotIn("QueueUrls", guest.list_queues())

    def test_suspension_closes_a_queue_and_ends_its_long_polls(self):
        policy = {"Statement": {"Effect": "Allow", "Principal": {"AWS": "000000000000"}, "Action": "sqs:*", "Resource": "*"}}
        guest = GUEST.client("sqs")
        url = guest.create_queue(QueueName=self.name, Attributes={"Policy": json.dumps(policy)})["QueueUrl"]
        self.addCleanup(guest.delete_queue, QueueUrl=url)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            poll = pool.submit(SQS.receive_message, QueueUrl=url, WaitTimeSeconds=20)
            self.assertRaises(TimeoutError, poll.result, 0.5)
            manage("SuspendAccount", AccountId="111111111111")
            self.addCleanup(manage, "ResumeAccount", AccountId="111111111111")
            self.assertEqual({poll}, concurrent.futures.wait([poll], 10).done)
        self.refused("AccessDenied", SQS.receive_message, QueueUrl=url)

    def test_user_needs_an_identity_policy(self):
        iam = ROOT.client("iam")
        iam.create_user(UserName=self.name)
        keys = iam.create_access_key(UserName=self.name)["AccessKey"]
        user = boto3.Session(keys["AccessKeyId"], keys["SecretAccessKey"]).client("sqs")
        self.refused("AccessDenied", user.receive_message, QueueUrl=self.url)
        statement = {"Effect": "Allow", "Action": "sqs:ReceiveMessage", "Resource": self.arn}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
        iam.put_user_policy(UserName=self.name, PolicyName="read", PolicyDocument=policy)
        self.assertNotIn("Messages", user.receive_message(QueueUrl=self.url))
        self.refused("AccessDenied", user.purge_queue, QueueUrl=self.url)

    def test_attributes_tags_and_listing(self):
        given = {"VisibilityTimeout": "5", "MessageRetentionPeriod": "60", "DelaySeconds": "0", "MaximumMessageSize": "262144"}
        self.configure(**given)
        self.assertEqual(given, self.attributes(*given))
        self.assertEqual(self.url, SQS.create_queue(QueueName=self.name, Attributes=given)["QueueUrl"])
        self.refused("QueueAlreadyExists", SQS.create_queue, QueueName=self.name, Attributes={"VisibilityTimeout": "6"})

        other = SQS.create_queue(QueueName=self.name + "-2", tags={"a": "1", "b": "2"})["QueueUrl"]
        SQS.tag_queue(QueueUrl=other, Tags={"c": "3"})
        SQS.untag_queue(QueueUrl=other, TagKeys=["a"])
        self.assertEqual({"b": "2", "c": "3"}, SQS.list_queue_tags(QueueUrl=other)["Tags"])
        pages = SQS.get_paginator("list_queues").paginate(QueueNamePrefix=self.name, PaginationConfig={"PageSize": 1})
        self.assertEqual([[self.url], [other]], [page["QueueUrls"] for page in pages])

    def test_bad_input_is_refused(self):
        for wrong in ({"DelaySeconds": "5"}, {"RedrivePolicy": "{}"}, {"VisibilityTimeout": "x"}, {"Policy": "{"}):
            self.refused("InvalidAttributeValue", self.configure, **wrong)
        self.refused("InvalidAttributeValue", self.allow, principal="*", action="sqs:Recieve")
        self.refused("InvalidAttributeName", self.configure, QueueArn="x")
        for name in ("a.fifo", "a#b", "a/b", "x" * 81):
            self.refused("InvalidParameterValue", SQS.create_queue, QueueName=name)
        self.refused(NO_QUEUE, SQS.get_queue_url, QueueName="absent")
        self.refused("InvalidAddress", SQS.purge_queue, QueueUrl="nonsense")
        self.refused("InvalidParameterValue", self.receive, WaitTimeSeconds=21)
        self.refused("AWS.SimpleQueueService.UnsupportedOperation", SQS.send_message, QueueUrl=self.url, MessageBody="x")
        twice = [{"Id": "a", "ReceiptHandle": "x"}] * 2
        self.refused("AWS.SimpleQueueService.BatchEntryIdsNotDistinct", SQS.delete_message_batch, QueueUrl=self.url, Entries=twice)
        self.refused("SignatureDoesNotMatch", boto3.Session("AKIDGUEST", "wrong").client("sqs").list_queues)

    def test_forms_are_posted_to_the_root_or_the_queue(self):
        self.subscribe()
        self.put("<a>")
        attribute = {"Attribute.1.Name": "VisibilityTimeout", "Attribute.1.Value": "7"}
        form(ENDPOINT + "/", Action="SetQueueAttributes", QueueUrl=self.url, **attribute)
        shown = form(self.url, Action="GetQueueAttributes", **{"AttributeName.1": "VisibilityTimeout"})
        self.assertEqual("7", shown.findtext("{*}GetQueueAttributesResult/{*}Attribute/{*}Value"))
        message = form(self.url, Action="ReceiveMessage", MaxNumberOfMessages="2").find(".//{*}Message")
        self.assertEqual("<a>", key_of({"Body": message.findtext("{*}Body")}))
        entry = "DeleteMessageBatchRequestEntry.1."
        batch = {entry + "Id": "one", entry + "ReceiptHandle": message.findtext("{*}ReceiptHandle")}
        deleted = form(self.url, Action="DeleteMessageBatch", **batch)
        self.assertEqual("one", deleted.findtext(".//{*}DeleteMessageBatchResultEntry/{*}Id"))
        self.assertEqual(NO_QUEUE, form(self.url + "x", Action="PurgeQueue").findtext(".//{*}Code"))
        mixed = form(self.url, Action="TagQueue", **{"Tags": "x", "Tag.1.Key": "a"})
        self.assertEqual("MissingParameter", mixed.findtext(".//{*}Code"))


if __name__ == "__main__":
    unittest.main()
