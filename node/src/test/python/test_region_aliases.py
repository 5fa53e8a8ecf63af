"""Clients of a node in eu-west-3 that has the aliases auto and us-east-1, and the bucket "general"."""

import json
import unittest
from typing import Any

import boto3
import urllib3
from botocore.config import Config
from botocore.exceptions import ClientError


def s3(region: str) -> Any:
    return boto3.client("s3", region_name=region, config=Config(signature_version="s3v4"))


def form_and_link(region: str) -> list[Any]:
    """The answers to an upload by a form, and to its download by a presigned URL."""
    client = s3(region)
    form = client.generate_presigned_post("general", "posted")
    with urllib3.PoolManager() as http:
        return [http.request("POST", form["url"], fields=form["fields"] | {"file": ("name", b"text")}),
                http.request("GET", client.generate_presigned_url("get_object", {"Bucket": "general", "Key": "posted"}))]


class RegionAliases(unittest.TestCase):
    def test_forms_and_links_take_an_alias(self) -> None:
        self.assertEqual([(204, b""), (200, b"text")], [(answer.status, answer.data) for answer in form_and_link("auto")])

    def test_buckets_are_in_the_region_of_the_node(self) -> None:
        client = s3("us-east-1")
        client.create_bucket(Bucket="unplaced")
        for bucket in ("general", "unplaced"):
            self.assertEqual("eu-west-3", client.get_bucket_location(Bucket=bucket)["LocationConstraint"])

    def test_other_regions_are_told_of_the_setting(self) -> None:
        for answer in form_and_link("us-west-2"):
            self.assertEqual(400, answer.status)
            self.assertIn(b"region-aliases", answer.data)
        with self.assertRaisesRegex(ClientError, "InvalidLocationConstraint.*region-aliases"):
            s3("auto").create_bucket(Bucket="elsewhere", CreateBucketConfiguration={"LocationConstraint": "us-west-2"})

    def test_kms_takes_no_alias(self) -> None:
        with self.assertRaisesRegex(ClientError, "expecting 'eu-west-3'$"):
            boto3.client("kms", region_name="auto").list_keys()

    def test_refusal_of_a_public_policy_says_what_helps(self) -> None:
        client = s3("auto")
        client.create_bucket(Bucket="site")
        statement = {"Effect": "Allow", "Principal": {"AWS": ["*"]}, "Action": "s3:GetObject", "Resource": "arn:aws:s3:::site/*"}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
        with self.assertRaisesRegex(ClientError, "delete-public-access-block --bucket site .*new-buckets-unblocked"):
            client.put_bucket_policy(Bucket="site", Policy=policy)
        client.delete_public_access_block(Bucket="site")
        client.put_bucket_policy(Bucket="site", Policy=policy)


if __name__ == "__main__":
    unittest.main()
