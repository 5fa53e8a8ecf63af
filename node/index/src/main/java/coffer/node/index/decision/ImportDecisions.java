package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Provenance;
import coffer.store.replication.ReplicationState;
import java.time.Instant;
import java.util.Optional;

/**
 * The decisions about versions that come with their id and time. Such a version takes its place by
 * its position, also below the latest, whatever the state of versioning. Only a replica gets the
 * default retention. It replaces nothing but a version {@code null} that was imported too, and in a
 * bucket with versioning not if the writer is denied its deletion. Pure functions.
 */
final class ImportDecisions {
  private ImportDecisions() {}

  /** Stores the row of an imported object, whose extents the caller stores; returns it. */
  static ObjectRow object(
      IndexView view,
      RowChanges changes,
      Bucket bucket,
      ObjectRow written,
      Provenance from,
      Optional<String> deletionDenial,
      Instant now) {
    var key = written.info().key();
    var row = written.withInfo(from.appliedTo(written.info()));
    if (from.isNull() && !hasVersions(view, bucket)) {
      var present = ObjectDecisions.row(view, bucket, key);
      present.ifPresent(old -> requireReplaceable(VersionRow.of(old), from));
      ObjectDecisions.dropExtents(view, changes, bucket, present, now);
      changes.put(RowKeys.object(bucket.id(), key), row.encode());
      return row;
    }
    var versioned = row.withVersion(version(from));
    if (from.replicated()) {
      versioned =
          LockDecisions.withDefault(
              bucket, versioned.with(ReplicationState.REPLICA), from.lastModified());
    }
    insert(view, changes, bucket, key, VersionRow.of(versioned), from, deletionDenial, now);
    return versioned;
  }

  static Decision<Void> marker(
      IndexView view,
      Bucket bucket,
      String key,
      Provenance from,
      Optional<String> deletionDenial,
      Instant now) {
    BucketDecisions.require(view, bucket);
    var changes = new RowChanges();
    insert(
        view,
        changes,
        bucket,
        key,
        VersionRow.marker(version(from), from.lastModified())
            .with(from.replicated() ? ReplicationState.REPLICA : ReplicationState.NONE),
        from,
        deletionDenial,
        now);
    return BucketDecisions.done(changes);
  }

  private static ObjectVersion version(Provenance from) {
    var position = ObjectVersion.of(from.position());
    return new ObjectVersion(position.order(), position.tail(), from.isNull());
  }

  /** By the stored bucket: the caller's copy may be from before versioning. */
  private static boolean hasVersions(IndexView view, Bucket bucket) {
    return bucket.versioning().isPresent()
        || BucketDecisions.find(view, bucket.name()).flatMap(Bucket::versioning).isPresent();
  }

  private static void insert(
      IndexView view,
      RowChanges changes,
      Bucket bucket,
      String key,
      VersionRow added,
      Provenance from,
      Optional<String> deletionDenial,
      Instant now) {
    if (!hasVersions(view, bucket)) {
      throw new StoreException(
          Failure.INVALID_REQUEST, "Versions can be imported only into a bucket with versioning.");
    }
    var replaced = VersionDecisions.version(view, bucket, key, added.version().id());
    replaced.ifPresent(old -> requireReplaceable(old, from));
    long order = added.version().order();
    var present = ObjectDecisions.row(view, bucket, key).map(VersionRow::of);
    boolean taken =
        present.filter(row -> row.version().order() == order).isPresent()
            || view.get(RowKeys.version(bucket.id(), key, order)).isPresent();
    if (taken && replaced.filter(old -> old.version().order() == order).isEmpty()) {
      throw new StoreException(Failure.CONFLICT, "Another version of this key has that position.");
    }
    var latest = VersionDecisions.latest(view, bucket, key);
    if (replaced.isPresent()) {
      requireNoDenial(deletionDenial);
      var old = replaced.get();
      LockDecisions.requireNoLock(old.object());
      VersionDecisions.drop(view, changes, bucket, key, old, now);
      if (latest.filter(row -> row.version().isNull()).isPresent()) {
        latest = VersionDecisions.newestBelow(view, bucket, key, old.version().order());
      }
    }
    boolean onTop = latest.filter(row -> row.version().order() > order).isEmpty();
    var current = onTop ? added : latest.orElseThrow();
    (onTop ? latest : Optional.of(added))
        .ifPresent(older -> VersionDecisions.put(changes, bucket, key, older));
    makeLatest(changes, bucket, key, current);
  }

  /** An object is stored under its key, and a delete marker in a row of its own. */
  private static void makeLatest(RowChanges changes, Bucket bucket, String key, VersionRow row) {
    if (row.object().isPresent()) {
      VersionDecisions.forget(changes, bucket, key, row);
      changes.put(RowKeys.object(bucket.id(), key), row.object().get().encode());
    } else {
      changes.delete(RowKeys.object(bucket.id(), key));
      VersionDecisions.put(changes, bucket, key, row);
    }
  }

  /**
   * Fails with AccessDenied if a policy denies the writer an effect that its write turns out to
   * have.
   */
  static void requireNoDenial(Optional<String> denial) {
    if (denial.isPresent()) {
      throw new StoreException(Failure.FORBIDDEN, denial.get());
    }
  }

  /** Whether a version with the same id also has the time and the ETag. */
  static boolean isSame(VersionRow stored, Provenance from) {
    return stored.made().equals(from.lastModified())
        && stored.object().map(row -> row.info().etag()).orElse("").equals(from.etag());
  }

  /** Fails with PreconditionFailed for a repetition, whose blob is then discarded. */
  private static void requireReplaceable(VersionRow old, Provenance from) {
    boolean own =
        old.object()
            .filter(row -> !row.info().headers().containsKey(Provenance.SOURCE_VERSION))
            .isPresent();
    // A replica may be on its way back to the bucket that it came from.
    if (own && !(from.replicated() && isSame(old, from))) {
      throw new StoreException(
          Failure.CONFLICT, "The bucket has an object of its own under this key and version id.");
    }
    if (isSame(old, from)) {
      throw new StoreException(Failure.CONDITION_FAILED, "This version has been imported before.");
    }
    if (!from.isNull()) {
      throw new StoreException(Failure.CONFLICT, "Another version of this key has that id.");
    }
  }
}
