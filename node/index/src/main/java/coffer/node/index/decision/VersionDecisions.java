package coffer.node.index.decision;

import coffer.node.index.record.Conditions;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.acl.BucketAcl;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.Objects.Deletion;
import coffer.store.object.TagSet;
import coffer.store.object.WriteCondition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The decisions about versions, in buckets that have or had versioning. The latest version is
 * stored as the object under its key, unless it is a delete marker; all others have rows of their
 * own, so that plain reads and listings ignore them. Pure functions.
 */
final class VersionDecisions {
  /** Much less than the ten seconds for which a write has run before its id is promised. */
  private static final Duration SKEW_MAX = Duration.ofSeconds(4);

  private VersionDecisions() {}

  /**
   * Makes room for a new version: the present object becomes garbage or an older version.
   *
   * @param tail of the new version, see {@link ObjectVersion}
   * @return the new version; empty in a bucket that has never had versioning
   */
  static Optional<ObjectVersion> displace(
      IndexView view,
      RowChanges changes,
      Bucket bucket,
      String key,
      Optional<ObjectRow> present,
      long tail,
      Instant now) {
    if (bucket.versioning().isEmpty()) {
      ObjectDecisions.dropExtents(view, changes, bucket, present, now);
      return Optional.empty();
    }
    var next =
        ObjectVersion.next(
            now,
            latestOrder(view, bucket, key, present),
            tail,
            bucket.versioning().get() == Versioning.SUSPENDED);
    if (next.isNull() && present.filter(row -> row.versionOrNull().isNull()).isPresent()) {
      ObjectDecisions.dropExtents(view, changes, bucket, present, now);
      return Optional.of(next);
    }
    if (next.isNull()) {
      older(view, bucket, key, ObjectVersion.NULL)
          .ifPresent(
              row -> {
                LockDecisions.requireNoLock(row.object());
                drop(view, changes, bucket, key, row, now);
              });
    }
    present.ifPresent(row -> put(changes, bucket, key, VersionRow.of(row)));
    return Optional.of(next);
  }

  /**
   * Whether a newer version has been written since this one's id was promised to its client. The
   * two writes have overlapped, so either may count as the earlier one. That is certain only if the
   * clock that made the id agrees with the leader's.
   *
   * @throws StoreException if the promise cannot be kept
   */
  static boolean isOvertaken(
      IndexView view,
      Bucket bucket,
      Optional<ObjectRow> present,
      ObjectRow fresh,
      WriteCondition condition,
      Instant now) {
    var key = fresh.info().key();
    var promised = fresh.versionOrNull();
    long latest = latestOrder(view, bucket, key, present);
    boolean overtaken = promised.order() <= latest;
    boolean conditional = condition.ifMatch().isPresent() || condition.ifNoneMatchAny();
    boolean clocksAgree =
        Duration.between(fresh.info().lastModified(), now).abs().compareTo(SKEW_MAX) <= 0
            && latest <= ObjectVersion.next(now.plus(SKEW_MAX), 0, 0, false).order();
    if (!bucket.versioning().equals(Optional.of(Versioning.ENABLED))
        || (overtaken && (conditional || !clocksAgree))
        || promised.order() == latest
        || view.get(RowKeys.version(bucket.id(), key, promised.order())).isPresent()) {
      throw new StoreException(
          Failure.CONFLICT,
          "The key has got a newer version during this copy, or versioning was suspended. Repeat"
              + " the request.");
    }
    return overtaken;
  }

  private static long latestOrder(
      IndexView view, Bucket bucket, String key, Optional<ObjectRow> present) {
    return present
        .map(ObjectRow::versionOrNull)
        .or(() -> newest(view, bucket, key).map(VersionRow::version))
        .map(ObjectVersion::order)
        .orElse(0L);
  }

  /** The newest version with a row of its own. */
  private static Optional<VersionRow> newest(IndexView view, Bucket bucket, String key) {
    return newestBelow(view, bucket, key, Long.MAX_VALUE);
  }

  /**
   * The newest version with a row of its own whose order is less. Starts at that order: the rows of
   * newer versions may just have been deleted, and the database passes over each of them.
   */
  static Optional<VersionRow> newestBelow(IndexView view, Bucket bucket, String key, long order) {
    var prefix = RowKeys.versions(bucket.id(), key);
    try (var cursor = view.cursor(prefix)) {
      cursor.seek(RowKeys.version(bucket.id(), key, order - 1));
      return cursor.on(prefix)
          ? Optional.of(VersionRow.decode(key, cursor.value()))
          : Optional.empty();
    }
  }

  /** Finds a version that has a row of its own. */
  private static Optional<VersionRow> older(
      IndexView view, Bucket bucket, String key, String versionId) {
    return olderOrder(view, bucket, key, versionId)
        .flatMap(found -> view.get(RowKeys.version(bucket.id(), key, found)))
        .map(row -> VersionRow.decode(key, row))
        .filter(row -> row.version().id().equals(versionId));
  }

  /** Finds a version or delete marker, latest or older. */
  static Optional<VersionRow> version(IndexView view, Bucket bucket, String key, String versionId) {
    return ObjectDecisions.row(view, bucket, key)
        .filter(row -> row.versionOrNull().id().equals(versionId))
        .map(VersionRow::of)
        .or(() -> older(view, bucket, key, versionId));
  }

  /** The object under the key, or the delete marker that hides it. */
  static Optional<VersionRow> latest(IndexView view, Bucket bucket, String key) {
    return ObjectDecisions.row(view, bucket, key)
        .map(VersionRow::of)
        .or(() -> newest(view, bucket, key));
  }

  private static Optional<Long> olderOrder(
      IndexView view, Bucket bucket, String key, String versionId) {
    return versionId.equals(ObjectVersion.NULL)
        ? view.get(RowKeys.nullVersion(bucket.id(), key)).map(row -> ByteBuffer.wrap(row).getLong())
        : Optional.of(ObjectVersion.of(versionId).order());
  }

  /** The order of a version; for one with an id, it need not exist. */
  static Optional<Long> orderOf(IndexView view, Bucket bucket, String key, String versionId) {
    return ObjectDecisions.row(view, bucket, key)
        .map(ObjectRow::versionOrNull)
        .filter(version -> version.id().equals(versionId))
        .map(ObjectVersion::order)
        .or(() -> olderOrder(view, bucket, key, versionId));
  }

  static void put(RowChanges changes, Bucket bucket, String key, VersionRow row) {
    var order = row.version().order();
    changes.put(RowKeys.version(bucket.id(), key, order), row.encode());
    if (row.version().isNull()) {
      changes.put(RowKeys.nullVersion(bucket.id(), key), RowKeys.u64(order));
    }
  }

  static void forget(RowChanges changes, Bucket bucket, String key, VersionRow row) {
    changes.delete(RowKeys.version(bucket.id(), key, row.version().order()));
    if (row.version().isNull()) {
      changes.delete(RowKeys.nullVersion(bucket.id(), key));
    }
  }

  static void drop(
      IndexView view, RowChanges changes, Bucket bucket, String key, VersionRow row, Instant now) {
    ObjectDecisions.dropDeletable(view, changes, bucket, row.object(), now);
    forget(changes, bucket, key, row);
  }

  /** Adds a delete marker. */
  static Decision<Deletion> hide(
      IndexView view, Bucket bucket, String key, WriteCondition condition, long tail, Instant now) {
    BucketDecisions.require(view, bucket);
    var present = ObjectDecisions.row(view, bucket, key);
    Conditions.checkDelete(condition, present.map(ObjectRow::info));
    var changes = new RowChanges();
    var version = displace(view, changes, bucket, key, present, tail, now).orElseThrow();
    changes.delete(RowKeys.object(bucket.id(), key));
    put(changes, bucket, key, VersionRow.marker(version, now));
    return new Decision<>(
        changes, new Deletion(present.isPresent(), clientsId(version.id()), true));
  }

  /**
   * Deletes one version or delete marker for good; the next newest version becomes the latest.
   *
   * @param bypass whether retention in governance mode permits that
   * @param trusted the time by which retention ends, see {@link LockDecisions}
   */
  static Decision<Deletion> remove(
      IndexView view,
      Bucket bucket,
      String key,
      String versionId,
      WriteCondition condition,
      boolean bypass,
      Instant now,
      Supplier<Optional<Instant>> trusted) {
    BucketDecisions.require(view, bucket);
    var present = ObjectDecisions.row(view, bucket, key);
    var asked = version(view, bucket, key, versionId);
    if (asked.isEmpty()) {
      return Decision.unchanged(new Deletion(false, clientsId(versionId), false));
    }
    Conditions.checkDelete(condition, asked.get().object().map(ObjectRow::info));
    var gone = asked.get();
    LockDecisions.requireDeletable(gone.object(), bypass, trusted);
    var changes = new RowChanges();
    drop(view, changes, bucket, key, gone, now);
    if (latestOrder(view, bucket, key, present) == gone.version().order()) {
      raise(view, changes, bucket, key, gone.version().order());
    }
    return new Decision<>(
        changes, new Deletion(true, clientsId(versionId), gone.object().isEmpty()));
  }

  /** Makes the newest remaining version the object under the key. */
  private static void raise(
      IndexView view, RowChanges changes, Bucket bucket, String key, long gone) {
    var newest = newestBelow(view, bucket, key, gone);
    var object = newest.flatMap(VersionRow::object);
    if (object.isPresent()) {
      forget(changes, bucket, key, newest.get());
      changes.put(RowKeys.object(bucket.id(), key), object.get().encode());
    } else {
      changes.delete(RowKeys.object(bucket.id(), key));
    }
  }

  private static Optional<String> clientsId(String versionId) {
    return Optional.of(versionId).filter(id -> !id.equals(ObjectVersion.NULL));
  }

  /**
   * The object under a key, or one version of it. Fails with NoSuchKey when a delete marker hides
   * the object, and with MethodNotAllowed when the requested version is a delete marker.
   */
  static Optional<ObjectRow> find(
      IndexView view, Bucket bucket, String key, Optional<String> versionId) {
    var present = ObjectDecisions.row(view, bucket, key);
    if (versionId.isEmpty()) {
      if (present.isEmpty() && bucket.versioning().isPresent()) {
        newest(view, bucket, key)
            .ifPresent(
                marker -> {
                  throw marked(Failure.NO_SUCH_KEY, key, marker);
                });
      }
      return present;
    }
    var id = versionId.get();
    if (present.filter(row -> row.versionOrNull().id().equals(id)).isPresent()) {
      return present;
    }
    return older(view, bucket, key, id)
        .map(row -> row.object().orElseThrow(() -> marked(Failure.DELETE_MARKER, key, row)));
  }

  /** Replaces the tags of the object or of one version. */
  static Decision<Optional<ObjectRecord>> tag(
      IndexView view, Bucket bucket, String key, Optional<String> versionId, String tags) {
    return change(view, bucket, key, versionId, row -> row.withHeader(TagSet.HEADER, tags));
  }

  /**
   * Replaces the ACL of the object or of one version. Fails with ConditionalRequestConflict if the
   * owner is another one by now.
   */
  static Decision<Optional<ObjectRecord>> setAcl(
      IndexView view, Bucket bucket, String key, Optional<String> versionId, String text) {
    var acl = Acl.parse(text);
    return change(
        view,
        bucket,
        key,
        versionId,
        row -> {
          if (!BucketAcl.ownerOf(bucket, row.info().headers()).equals(acl.owner())) {
            throw new StoreException(Failure.CONFLICT);
          }
          return row.withHeader(Acl.HEADER, BucketAcl.isStandard(bucket, acl) ? "" : text);
        });
  }

  /** Changes the metadata of the object or of one version. */
  static Decision<Optional<ObjectRecord>> change(
      IndexView view,
      Bucket bucket,
      String key,
      Optional<String> versionId,
      UnaryOperator<ObjectRow> change) {
    BucketDecisions.require(view, bucket);
    var found = find(view, bucket, key, versionId);
    if (found.isEmpty()) {
      return Decision.unchanged(Optional.empty());
    }
    var changed = change.apply(found.get());
    var changes = new RowChanges();
    var order = found.get().versionOrNull().order();
    if (latestOrder(view, bucket, key, ObjectDecisions.row(view, bucket, key)) == order) {
      changes.put(RowKeys.object(bucket.id(), key), changed.encode());
    } else {
      changes.put(RowKeys.version(bucket.id(), key, order), VersionRow.of(changed).encode());
    }
    return new Decision<>(changes, Optional.of(new ObjectRecord(changed.info(), List.of())));
  }

  private static StoreException marked(Failure error, String key, VersionRow marker) {
    return new StoreException(
        error,
        error.message(),
        Map.of(
            "Key",
            key,
            "Last-Modified",
            marker.made().toString(),
            "x-amz-delete-marker",
            "true",
            "x-amz-version-id",
            marker.version().id()));
  }
}
