package coffer.node.index.decision;

import coffer.node.index.decision.RestoredObjects.Item;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.PartKeys;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.ObjectInfo;
import coffer.store.replication.ReplicationState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The decision that writes {@link RestoredObjects} where {@link RestorePlacements} says, by the
 * rows as they are now: clients may have written since the plan was made. A pure function.
 */
final class ObjectRestoreDecision {
  private final IndexView view;
  private final RestoredObjects restored;
  private final Bucket bucket;
  private final RestorePlacements placements;
  private final RowChanges changes = new RowChanges();

  /** The order of the delete markers that this decision has made the latest of their keys. */
  private final Map<String, Long> markers = new HashMap<>();

  private ObjectRestoreDecision(IndexView view, RestoredObjects restored) {
    this.view = view;
    this.restored = restored;
    bucket = restored.bucketIn(view);
    placements = new RestorePlacements(view, bucket, restored.overwrite());
  }

  static Decision<Void> restore(IndexView view, RestoredObjects restored) {
    var decision = new ObjectRestoreDecision(view, restored);
    restored.items().forEach(decision::place);
    return BucketDecisions.done(decision.changes);
  }

  private void place(Item item) {
    var saved =
        switch (item) {
          case Item.Current(var key, var row) -> VersionRow.of(row);
          case Item.Older(var key, var row) -> row;
        };
    // A restore queues nothing, and what the backup says of destinations may be of another bucket.
    if (!saved.replication().isExempt()) {
      saved = saved.with(ReplicationState.NONE);
    }
    var object = saved.object().map(this::fitted);
    if (object.filter(this::lacksExtents).isPresent()) {
      return;
    }
    var key = item.key();
    switch (placements.of(item)) {
      case THERE, KEPT, KEY_UNUSABLE, UNVERSIONED -> {}
      case CURRENT -> makeCurrent(key, object.orElseThrow());
      case ON_TOP ->
          makeCurrent(key, asNewest(key, object.orElseThrow()).with(ReplicationState.NONE));
      case OLDER -> addOlder(key, object.map(VersionRow::of).orElse(saved));
      case MENDED ->
          mend(
              key,
              item instanceof Item.Older ? Optional.of(saved.version().id()) : Optional.empty(),
              object.orElseThrow());
    }
  }

  /** Nobody could lift a lock in a bucket without Object Lock. */
  private ObjectRow fitted(ObjectRow row) {
    return LockDecisions.hasLock(row) && !ObjectLockConfiguration.isOn(bucket)
        ? row.withHeaders(ObjectLock.NONE.in(row.info().headers()))
        : row;
  }

  private ObjectRow asNewest(String key, ObjectRow row) {
    if (bucket.versioning().isEmpty()) {
      return withData(row.info().withVersionId(Optional.empty()), row, Optional.empty());
    }
    // Not the version null where versioning is suspended, which would replace another.
    long before = Math.max(placements.latestOrder(key), row.versionOrNull().order());
    var version = ObjectVersion.next(restored.now(), before, row.tail(), false);
    return LockDecisions.withDefault(bucket, row.withVersion(version), restored.now());
  }

  private void makeCurrent(String key, ObjectRow row) {
    var present = ObjectDecisions.row(view, bucket, key);
    if (bucket.versioning().isEmpty()) {
      ObjectDecisions.dropExtents(view, changes, bucket, present, restored.now());
    } else {
      present.ifPresent(displaced -> put(key, VersionRow.of(displaced)));
    }
    changes.put(RowKeys.object(bucket.id(), key), row.encode());
    putExtents(row);
  }

  private void addOlder(String key, VersionRow row) {
    long order = row.version().order();
    if (order > Math.max(placements.latestOrder(key), markers.getOrDefault(key, 0L))) {
      if (placements.isAboveObject(key, row.version())) {
        return;
      }
      // What was above it was left out, and it must not pass for the key's object.
      row.object().ifPresent(object -> put(key, RestoreDecision.markerAbove(object)));
      markers.put(key, order);
    }
    put(key, row);
    row.object().ifPresent(this::putExtents);
  }

  /** Tags, ACL and lock stay as they are now; so does the content, also of a locked version. */
  private void mend(String key, Optional<String> versionId, ObjectRow saved) {
    var present = VersionDecisions.find(view, bucket, key, versionId);
    if (present.filter(row -> !row.group().equals(saved.group())).isPresent()) {
      var partKeys = saved.info().headers().getOrDefault(PartKeys.HEADER, "");
      ObjectDecisions.dropDeletable(view, changes, bucket, present, restored.now());
      changes.addAll(
          VersionDecisions.change(
                  view,
                  bucket,
                  key,
                  versionId,
                  row ->
                      withData(row.info(), saved, row.version())
                          .withHeader(PartKeys.HEADER, partKeys))
              .changes());
      putExtents(saved);
    }
  }

  private static ObjectRow withData(
      ObjectInfo info, ObjectRow data, Optional<ObjectVersion> version) {
    return new ObjectRow(
        info,
        data.group(),
        data.extents(),
        data.lastNumber(),
        data.parted(),
        data.sealedKey(),
        version);
  }

  private void put(String key, VersionRow row) {
    long order = row.version().order();
    changes.put(RowKeys.version(bucket.id(), key, order), row.encode());
    if (row.version().isNull()) {
      changes.put(RowKeys.nullVersion(bucket.id(), key), RowKeys.u64(order));
    }
  }

  private void putExtents(ObjectRow row) {
    extentsOf(row).forEach((key, extent) -> changes.put(key, extent.orElseThrow()));
  }

  private SortedMap<byte[], Optional<byte[]>> extentsOf(ObjectRow row) {
    var prefix = RowKeys.extents(bucket.id(), row.group());
    return restored.rows().rows().subMap(prefix, RowKeys.prefixEnd(prefix));
  }

  /** Counts those that came ahead, too. One is lacking if its row was changed on a disk. */
  private boolean lacksExtents(ObjectRow row) {
    int found = extentsOf(row).size();
    if (found < row.extents()) {
      var prefix = RowKeys.extents(bucket.id(), row.group());
      try (var cursor = view.cursor(prefix)) {
        for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
          found++;
        }
      }
    }
    return found < row.extents();
  }
}
