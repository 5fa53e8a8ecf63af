"""The application under test, which knows nothing of Coffer."""

import boto3

ORDERS = "orders--use1-az4--x-s3"
RECEIPTS = "receipts"


class Orders:
    def __init__(self) -> None:
        self.s3 = boto3.client("s3")

    def place(self, item: str) -> None:
        self.s3.put_object(Bucket=ORDERS, Key=item, Body=b"ordered")
        self.s3.put_object(Bucket=RECEIPTS, Key=item, Body=b"paid")

    def items(self, bucket: str = ORDERS) -> list[str]:
        # A directory bucket does not list its keys in order.
        return sorted(entry["Key"] for entry in self.s3.list_objects_v2(Bucket=bucket).get("Contents", []))
