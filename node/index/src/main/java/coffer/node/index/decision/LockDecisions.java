package coffer.node.index.decision;

import coffer.node.index.record.ObjectRecord;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.lock.Retention;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The decisions of Object Lock. Retention ends by the trusted time, which is empty while the clock
 * is not trusted; until then, it stays in force. Pure functions.
 */
final class LockDecisions {
  private static final String LOCKED = "Access Denied because object protected by object lock.";

  private LockDecisions() {}

  /** Fails with AccessDenied if a version may not be deleted at the request of a client. */
  static void requireDeletable(
      Optional<ObjectRow> version, boolean bypass, Supplier<Optional<Instant>> trusted) {
    var lock = version.map(LockDecisions::of).orElse(ObjectLock.NONE);
    boolean retained =
        lock.retention()
            .filter(retention -> !(bypass && isGovernance(retention)))
            .filter(retention -> isInForce(retention, trusted))
            .isPresent();
    if (lock.isHeld() || retained) {
      throw locked();
    }
  }

  /**
   * Fails with AccessDenied if an object to be replaced has a lock. In buckets with Object Lock,
   * writes always keep the previous version; but a write may have begun before its bucket had
   * versioning. The client can simply repeat it, so the time does not matter.
   */
  static void requireNoLock(Optional<ObjectRow> replaced) {
    if (replaced.isPresent() && hasLock(replaced.get())) {
      throw locked();
    }
  }

  /** Whether a version has a legal hold or a retention, which may have ended. */
  static boolean hasLock(ObjectRow row) {
    var lock = of(row);
    return lock.isHeld() || lock.retention().isPresent();
  }

  private static ObjectLock of(ObjectRow row) {
    return ObjectLock.of(row.info().headers());
  }

  private static StoreException locked() {
    return new StoreException(Failure.FORBIDDEN, LOCKED);
  }

  private static boolean isGovernance(Retention retention) {
    return retention.mode() == Retention.Mode.GOVERNANCE;
  }

  private static boolean isInForce(Retention retention, Supplier<Optional<Instant>> trusted) {
    return trusted.get().filter(now -> !now.isBefore(retention.until())).isEmpty();
  }

  /** Adds the bucket's default retention to a new version that has none of its own. */
  static ObjectRow withDefault(Bucket bucket, ObjectRow created, Instant now) {
    if (!ObjectLockConfiguration.isOn(bucket)) {
      return created;
    }
    var lock = of(created);
    return lock.retention().isPresent()
        ? created
        : ObjectLockConfiguration.defaultOf(bucket)
            .map(standard -> with(created, lock.withRetention(Optional.of(standard.from(now)))))
            .orElse(created);
  }

  private static ObjectRow with(ObjectRow row, ObjectLock lock) {
    return row.withHeaders(lock.in(row.info().headers()));
  }

  /** Changes the lock of the object or of one version. */
  static Decision<Optional<ObjectRecord>> change(
      IndexView view,
      Bucket bucket,
      String key,
      Optional<String> versionId,
      LockChange change,
      Supplier<Optional<Instant>> trusted) {
    return VersionDecisions.change(
        view, bucket, key, versionId, row -> with(row, changed(of(row), change, trusted)));
  }

  static ObjectLock changed(
      ObjectLock present, LockChange change, Supplier<Optional<Instant>> trusted) {
    if (change.legalHold().isPresent()) {
      return present.withLegalHold(change.legalHold().get());
    }
    var before = present.retention();
    if (before.isPresent()
        && !extendsIt(before.get(), change.retention())
        && !(change.bypassGovernance() && isGovernance(before.get()))
        && isInForce(before.get(), trusted)) {
      throw locked();
    }
    return present.withRetention(change.retention());
  }

  private static boolean extendsIt(Retention before, Optional<Retention> after) {
    return after
        .filter(next -> next.mode() == before.mode() && !next.until().isBefore(before.until()))
        .isPresent();
  }

  /**
   * Fails with InvalidBucketState if a changed configuration would turn Object Lock off, or have it
   * without versioning.
   */
  static void requireConsistent(Bucket present, Bucket changed) {
    boolean before = ObjectLockConfiguration.isOn(present);
    boolean after = ObjectLockConfiguration.isOn(changed);
    if (before && !after) {
      throw new StoreException(
          Failure.INVALID_BUCKET_STATE, "Object Lock cannot be turned off for this bucket.");
    }
    if (after && !changed.versioning().equals(Optional.of(Versioning.ENABLED))) {
      throw new StoreException(
          Failure.INVALID_BUCKET_STATE,
          before
              ? "An Object Lock configuration is present on this bucket, so the versioning state"
                  + " cannot be changed."
              : "Versioning must be 'Enabled' on the bucket to apply a Object Lock configuration");
    }
  }
}
