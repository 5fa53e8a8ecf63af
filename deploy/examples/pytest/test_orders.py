import pytest
from botocore.exceptions import ClientError
from orders import RECEIPTS, Orders


@pytest.mark.parametrize("item", ["book", "lamp"])
def test_each_test_begins_without_orders(coffer, item):
    orders = Orders()
    orders.place(item)
    assert orders.items() == [item]


def test_an_order_survives_throttling(coffer):
    coffer.inject("slow-down next 2 of PutObject")
    orders = Orders()
    orders.place("book")
    assert orders.items() == ["book"]
    assert coffer.faults() == []


def test_an_order_fails_while_its_key_is_disabled(coffer):
    orders = Orders()
    with coffer.inject("key-disabled alias/receipts"), pytest.raises(ClientError, match="Disabled"):
        orders.place("book")
    orders.place("book")


def test_receipts_expire_after_a_month(coffer):
    orders = Orders()
    orders.place("book")
    coffer.advance(days=32)
    assert orders.items(RECEIPTS) == []
    assert orders.items() == ["book"]
