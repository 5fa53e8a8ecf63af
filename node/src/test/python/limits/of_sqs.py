"""Probes of the limits of queues."""

from effects.requests import sqs
from model_walk.walk import fresh

from .inputs import call, new_account, tags


def queues():
    caller = new_account()[1]
    return lambda number: call(sqs, "CreateQueue", caller, QueueName=f"n{number}")()


def queue_name(size):
    return call(sqs, "CreateQueue", QueueName=fresh().ljust(size, "q"))


def queue_tags(count):
    url = sqs("CreateQueue", QueueName=fresh())["QueueUrl"]
    return call(sqs, "TagQueue", QueueUrl=url, Tags={tag["Key"]: tag["Value"] for tag in tags(count)})
