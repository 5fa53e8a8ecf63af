package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.event.EventDocuments;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.ObjectInfo;
import coffer.store.object.ReplicaUpdate;
import coffer.store.object.TagSet;
import coffer.store.replication.Outcome;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.Revision;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The decisions of replication at both of its ends. Pure functions. */
final class ReplicationDecisions {
  private ReplicationDecisions() {}

  /**
   * Stores how the sending of a version has ended, unless that has changed or gone since. One that
   * has changed still gets its replica's id, so that the change can follow it.
   */
  static Decision<Void> note(IndexView view, Bucket bucket, Outcome outcome) {
    BucketDecisions.require(view, bucket);
    var changes = new RowChanges();
    var found = VersionDecisions.version(view, bucket, outcome.key(), outcome.versionId());
    if (found.isEmpty()) {
      return BucketDecisions.done(changes);
    }
    var info = found.get().object().map(ObjectRow::info);
    var state = found.get().replication();
    if (outcome.replica().isPresent() && info.filter(outcome::isOf).isPresent()) {
      state = state.with(outcome.destination(), outcome.replica().get());
    }
    if (outcome.describes(info)) {
      state = state.with(outcome.destination(), outcome.status());
      // What a rule's earlier destination was owed would keep it pending or failed for ever.
      var pruned = state.owingOnly(outcome.named());
      state = !pruned.equals(state) && hasPresentRules(view, bucket) ? pruned : state;
    }
    if (state.equals(found.get().replication())) {
      return BucketDecisions.done(changes);
    }
    if (found.get().object().isEmpty()) {
      VersionDecisions.put(changes, bucket, outcome.key(), found.get().with(state));
      return BucketDecisions.done(changes);
    }
    var id = Optional.of(outcome.versionId());
    var noted = state;
    return BucketDecisions.done(
        VersionDecisions.change(view, bucket, outcome.key(), id, row -> row.with(noted)).changes());
  }

  private static boolean hasPresentRules(IndexView view, Bucket bucket) {
    return BucketDecisions.find(view, bucket.name())
        .flatMap(stored -> stored.document(EventDocuments.REPLICATION))
        .equals(bucket.document(EventDocuments.REPLICATION));
  }

  /**
   * Gives a version the tags and the lock that it has at another site. Fails with NoSuchVersion
   * unless it is here, with PreconditionFailed if it has a later revision, and with AccessDenied if
   * that would weaken a retention in force, or change what the sender is denied.
   */
  static Decision<Void> update(
      IndexView view, Bucket bucket, ReplicaUpdate update, Supplier<Optional<Instant>> trusted) {
    BucketDecisions.require(view, bucket);
    var id = update.version().versionId();
    var present =
        VersionDecisions.version(view, bucket, update.key(), id)
            .filter(row -> ImportDecisions.isSame(row, update.version()))
            .flatMap(VersionRow::object)
            .orElseThrow(() -> new StoreException(Failure.NO_SUCH_VERSION));
    long stored = Revision.of(present.info());
    long revision = update.revision().orElse(stored);
    if (revision < stored) {
      throw new StoreException(
          Failure.CONDITION_FAILED, "The replica has the tags and the lock of a later revision.");
    }
    var tagged = present.withHeader(TagSet.HEADER, update.tags()).withRevision(revision);
    var headers = tagged.info().headers();
    var changed =
        tagged.withHeaders(lock(bucket, ObjectLock.of(headers), update, trusted).in(headers));
    requireNotDenied(present.info(), changed.info(), update);
    return BucketDecisions.done(
        changed.info().headers().equals(present.info().headers())
            ? new RowChanges()
            : VersionDecisions.change(view, bucket, update.key(), Optional.of(id), row -> changed)
                .changes());
  }

  private static void requireNotDenied(ObjectInfo before, ObjectInfo after, ReplicaUpdate update) {
    if (!TagSet.of(before).tags().equals(TagSet.of(after).tags())) {
      ImportDecisions.requireNoDenial(update.tagsDenial());
    }
    var retention = ObjectLock.of(before.headers()).retention();
    if (!retention.equals(ObjectLock.of(after.headers()).retention())) {
      ImportDecisions.requireNoDenial(update.retentionDenial());
    }
  }

  /**
   * What the sender's version never had, a legal hold or this bucket's default retention, stays.
   */
  private static ObjectLock lock(
      Bucket bucket,
      ObjectLock present,
      ReplicaUpdate update,
      Supplier<Optional<Instant>> trusted) {
    var held = update.lock().legalHold().map(present::withLegalHold).orElse(present);
    var retention = update.lock().retention();
    return retention.isEmpty() && ObjectLockConfiguration.defaultOf(bucket).isPresent()
        ? held
        : LockDecisions.changed(
            held, LockChange.ofRetention(retention, update.bypassGovernance()), trusted);
  }

  /** Fails with PreconditionFailed if a rule has yet to get the version across. */
  static void requireSent(IndexView view, Bucket bucket, String key, VersionRow row) {
    if (row.replication().isUnfinished()
        && BucketDecisions.find(view, bucket.name())
            .flatMap(ReplicationConfiguration::of)
            .filter(
                rules -> rules.awaits(key, row.object().map(ObjectRow::info), row.replication()))
            .isPresent()) {
      throw new StoreException(Failure.CONDITION_FAILED, "The version waits for replication.");
    }
  }

  /** Fails if a changed configuration would have replication without versioning. */
  static void requireVersioning(Bucket present, Bucket changed) {
    if (changed.document(EventDocuments.REPLICATION).isEmpty()
        || changed.versioning().equals(Optional.of(Versioning.ENABLED))) {
      return;
    }
    throw present.document(EventDocuments.REPLICATION).isPresent()
        ? new StoreException(
            Failure.INVALID_BUCKET_STATE,
            "A replication configuration is present on this bucket, so the versioning state cannot"
                + " be changed. Delete the replication configuration first.")
        : new StoreException(
            Failure.INVALID_REQUEST,
            "Versioning must be 'Enabled' on the bucket to apply a replication configuration");
  }
}
