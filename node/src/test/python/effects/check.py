"""Sends the request of a route under a Deny of each of its actions, and then with an Allow of just those."""

import functools
import re
from xml.etree import ElementTree

from model_walk.api import ACCOUNT, GUEST, GUEST_ACCOUNT, iam, s3
from model_walk.of_iam import Things, keys_of
from model_walk.walk import fresh

from .requests import ROOT_ARN, allow, deny, document
from .scenes import WEBSITE, done, managing, own, request_to
from .table import DATA, DELETES, LOCKS, METADATA, WRITES


@functools.cache
def user():
    name = Things().user()
    return name, keys_of(iam("CreateAccessKey", **name)["AccessKey"])


def caller(*statements):
    """The keys of the one user, who has this policy from now on."""
    name, keys = user()
    iam("PutUserPolicy", **name, PolicyName="only", PolicyDocument=document(*statements))
    return keys


@functools.cache
def closed_bucket():
    """Suspends the guest, who has opened a bucket to the operator's account."""
    bucket = {"Bucket": fresh()}
    arn = "arn:aws:s3:::" + bucket["Bucket"]
    policy = document(allow("s3:*", [arn, arn + "/*"], Principal={"AWS": ROOT_ARN}))
    steps = {"CreateBucket": {}, "PutBucketPolicy": {"Policy": policy}, "PutBucketWebsite": {"WebsiteConfiguration": WEBSITE}}
    for operation, members in steps.items():
        assert s3.call(operation, bucket | members, GUEST).code is None, operation
    done(managing("SuspendAccount", AccountId=GUEST_ACCOUNT))
    return bucket["Bucket"]


def versions(request):
    """The tags and locks of the versions of the request's key, by id and ETag. Delete markers have no ETag."""
    if not request.bucket or not request.members.get("Key"):
        return {}
    listing = ElementTree.fromstring(done(own("GET", "import&prefix=" + request.members["Key"], request.bucket)))
    return {(entry.findtext("{*}VersionId"), entry.findtext("{*}ETag")):
            (entry.findtext("{*}UserTags"), [part.text for part in entry.iterfind("{*}UserMetadata/*")])
            for entry in listing.findall("{*}Version") + listing.findall("{*}DeleteMarker")}


def observed(before, after, reply):
    """The effects on an object that can be seen from outside."""
    added = after.keys() - before.keys()
    states = [(before.get(version, (None, [])), state) for version, state in after.items()]
    seen = {
        DATA: reply.body == "content",
        METADATA: re.search("GOVERNANCE|<UserTags>|<TagSet>", reply.headers + reply.body),
        WRITES: any(etag for _, etag in added) or any(old[0] != new[0] for old, new in states),
        DELETES: before.keys() - after.keys() or not all(etag for _, etag in added),
        LOCKS: any(old[1] != new[1] for old, new in states),
    }
    return {effect for effect, evidence in seen.items() if evidence}


def denial_problems(request, action, needed):
    def obeys(reply):
        return request.succeeds(reply) and not reply.has(request.shows[action]) if action in request.shows else reply.refused

    if request.signed and not obeys(request.send(caller(allow(["*", *needed]), deny(action)))):
        yield f"ignores a Deny of {action} in an identity policy"
    elif undo := request.deny_at_resource(action):
        reply = request.send(caller(allow(["*", *needed])))
        undo()
        if not obeys(reply):
            yield f"ignores a Deny of {action} in the policy of its resource"
    elif not request.signed:
        yield f"has no policy that could deny {action}"


def suspension_problems(request):
    def closed(reply):
        return reply.refused and (reply.has("suspended") or request.operation.startswith("Head"))

    bucket = closed_bucket()
    if request.signed and not closed(request.send(GUEST)):
        yield "serves a suspended account"
    if request.bucket and not closed(request.moved(request.bucket, bucket).send()):
        yield "reaches the bucket of a suspended account"
    if "QueueUrl" in request.members and not closed(request.moved(ACCOUNT, GUEST_ACCOUNT).send()):
        yield "reaches the queue of a suspended account"


def request_problems(route, request):
    before = versions(request)
    for action in route.actions:
        yield from denial_problems(request, action, route.actions)
    yield from suspension_problems(request)
    if versions(request) != before:
        yield "changes an object although it is denied"
    reply = request.send(caller(allow(route.actions)))
    if not request.succeeds(reply) or not all(map(reply.has, request.shows.values())):
        yield f"fails with its actions allowed: {reply.status} {reply.body}"
    for effect in sorted(observed(before, versions(request), reply) - route.effects.keys()):
        yield f"{effect}, which the table does not say"


def problems(route):
    return [f"{route.name} {problem}." for problem in request_problems(route, request_to(route))]
