package coffer.node.index.outbox;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import coffer.store.event.EventType;
import coffer.store.lock.ObjectLock;
import coffer.store.object.TagSet;
import java.util.Optional;

/**
 * The row of a version among the changes of a decision: that of the object if it is the latest,
 * else one of its own.
 */
record WrittenVersion(RowChanges changes, byte[] rowKey, ObjectRow row) {
  /**
   * @param versionId empty for the version {@code null}
   */
  static Optional<WrittenVersion> in(
      RowChanges changes, Bucket bucket, String key, Optional<String> versionId) {
    var latest = RowKeys.object(bucket.id(), key);
    var object =
        changes.object(latest, key).filter(row -> row.info().versionId().equals(versionId));
    if (object.isPresent()) {
      return Optional.of(new WrittenVersion(changes, latest, object.get()));
    }
    var older = RowKeys.versions(bucket.id(), key);
    return changes.rows().subMap(older, RowKeys.prefixEnd(older)).entrySet().stream()
        .flatMap(
            change ->
                change
                    .getValue()
                    .flatMap(row -> VersionRow.decode(key, row).object())
                    .filter(row -> row.info().versionId().equals(versionId))
                    .map(row -> new WrittenVersion(changes, change.getKey(), row))
                    .stream())
        .findFirst();
  }

  /** The event for a write that may have changed tags and lock at once; the lock comes first. */
  EventType changeFrom(IndexView before) {
    var key = row.info().key();
    var stored = before.get(rowKey).orElseThrow();
    var old =
        rowKey[0] == RowKeys.OBJECT
            ? ObjectRow.decode(key, stored)
            : VersionRow.decode(key, stored).object().orElseThrow();
    var oldLock = ObjectLock.of(old.info().headers());
    var lock = ObjectLock.of(row.info().headers());
    if (!oldLock.retention().equals(lock.retention())) {
      return EventType.PUT_RETENTION;
    }
    if (!oldLock.equals(lock)) {
      return EventType.PUT_LEGAL_HOLD;
    }
    return TagSet.of(row.info()).tags().isEmpty() ? EventType.DELETE_TAGS : EventType.PUT_TAGS;
  }

  /** Makes the decision store another row for the version. */
  void replace(ObjectRow changed) {
    changes.put(
        rowKey, rowKey[0] == RowKeys.OBJECT ? changed.encode() : VersionRow.of(changed).encode());
  }
}
