"""What the reader has found, held against what Coffer has said. Each check yields its objections."""

import collections
import dataclasses
import re

from differential.history import ONLY_IN_COFFER


def differing(source, target):
    """The markers of a key that the source does not list cannot be counted."""
    return [key for key in target if key not in source
            or source[key] != (target[key] if source[key].listed else dataclasses.replace(target[key], markers=0))]


def names(output, bucket, key):
    shown = re.sub("[\x00-\x1f]", lambda found: f"\\u{ord(found[0]):04x}", key)
    return re.search(re.escape(f"{bucket}/{shown}") + "(:| version )", output)


def unreported_by_import(bucket, source, target, output):
    for key in differing(source, target):
        if not names(output, bucket, key):
            yield f"{bucket}/{key!r} is not named:\n  {source.get(key)}\n  {target[key]}"


def not_imported(bucket, source, target, conflicts):
    """Reporting everything must not pass for copying it."""
    for key in differing(source, target):
        if key not in conflicts and all(version.encryption != "SSE-C" for version in source[key].versions):
            yield f"{bucket}/{key!r} could have been imported:\n  {source[key]}\n  {target[key]}"


@dataclasses.dataclass
class Replicas:
    """`changes` has the kinds of change of each key in Coffer."""

    is_minio: bool
    sends_kms: bool
    sends_markers: bool
    changes: dict

    def objections(self, source, destination, status):
        seen = collections.Counter()
        for key, there in destination.items():
            if key not in source:
                yield f"{key!r} is only at the destination"
            elif faults := list(self.of_key(key, source[key], there, seen)):
                yield f"{key!r}: {'; '.join(faults)}\n  {source[key]}\n  {there}"
        said = status["LeftOut"] | {"failed": int(status["Failed"])}
        yield from (f"{count} versions are {reason}, and the status says {said}" for reason, count in seen.items()
                    if said.get(reason, 0) < count)

    def without_kept_retentions(self, here, there, seen):
        """A Coffer that has refused to weaken a retention keeps it through later changes, and the status says so."""
        own = {version.id: version for version in here.versions if version.status == "COMPLETED"}
        kept = {replica.id: dataclasses.replace(replica, retention=own[replica.id].retention) for replica in there.versions
                if replica.id in own and replica.retention and replica.retention > (own[replica.id].retention or ())}
        seen.update("lock-kept" if replica.retention else "retention-kept" for replica in kept.values())
        return dataclasses.replace(there, versions=[kept.get(replica.id, replica) for replica in there.versions],
                                   current=there.current and kept.get(there.current.id, there.current))

    def of_key(self, key, here, there, seen):
        if not self.is_minio and "retain" in self.changes[key]:
            there = self.without_kept_retentions(here, there, seen)
        sent = []
        for version in here.versions:
            if version.status == "FAILED":
                seen["failed"] += 1
                if not self.may_fail(key, version):
                    yield f"{version.id} could have been sent"
            elif version.status is None and version.encryption.startswith("aws:kms") and not self.sends_kms:
                seen["kms"] += 1
            else:
                sent.append(version)
        seen["delete-marker"] += 0 if self.sends_markers else here.markers
        # MinIO has one version of a folder, and lists none of a key below an object.
        if not (self.is_minio and (key.endswith("/") or key == "nest/below" and not there.listed)):
            yield from self.of_versions(sent, list(there.versions), seen)
        if self.is_minio and key in ONLY_IN_COFFER or "delete_version" in self.changes[key]:
            return
        if any(extra.content not in [version.content for version in here.versions] for extra in there.versions):
            yield "the destination has a version that the source never had"
        if self.sends_markers and (here.current is None and there.current or not self.is_minio and here.markers != there.markers):
            yield "a delete marker is missing"
        if here.current and here.current.id in [version.id for version in sent] and not self.is_replica(there.current, here.current):
            yield "another version is current"

    def of_versions(self, sent, unclaimed, seen):
        for version in sorted(sent, key=lambda version: version.retention is None):
            alike = [replica for replica in unclaimed if self.is_replica(replica, version)]
            if not alike or version.status != "COMPLETED":
                yield f"{version.id} is {version.status}, with {len(alike)} replicas"
                continue
            replica = max(alike, key=lambda replica: (replica == version, replica.checksums == version.checksums))
            unclaimed = [other for other in unclaimed if other is not replica]
            seen["unencrypted"] += replica.encryption is None
            seen["no-checksum"] += not version.checksums.items() <= replica.checksums.items()
            seen["retention-kept"] += replica != version

    def is_replica(self, replica, version):
        if not replica or not self.is_minio:
            return replica == version and replica.id == version.id
        return version in (replica, dataclasses.replace(replica, retention=None))

    def may_fail(self, key, version):
        locked_folder = key.endswith("/") and (version.held or version.retention or "hold" in self.changes[key])
        beyond_minio = key in ONLY_IN_COFFER or version.encryption == "aws:kms:dsse" or locked_folder
        return version.encryption == "SSE-C" or "retain" in self.changes[key] or self.is_minio and beyond_minio
