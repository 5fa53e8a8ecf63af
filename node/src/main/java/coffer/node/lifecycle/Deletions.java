package coffer.node.lifecycle;

import static java.util.concurrent.CompletableFuture.completedStage;

import coffer.http.bucket.Bucket;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.object.Expiry;
import coffer.http.object.Expiry.Action;
import coffer.http.object.ObjectInfo;
import coffer.http.object.TagSet;
import coffer.http.object.WriteCondition;
import coffer.kms.stage.StageFailure;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Judged;
import coffer.node.index.record.ObjectRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletions that lifecycle rules ask for in one bucket. Many are under way at once, so that the
 * leader puts them into one log entry; each remains conditional on the version that was judged, and
 * on the version of the bucket's configuration.
 */
record Deletions(ObjectIndex index, Bucket bucket, LifecycleProgress progress) {
  /** Fewer than the 64 writes of a log entry, which therefore has room for those of clients. */
  static final int IN_FLIGHT_MAX = 48;

  private static final Logger LOG = LoggerFactory.getLogger(Deletions.class);

  /** The refusals for what a client has changed, locked or deleted meanwhile. */
  private static final Set<S3Error> CHANGED =
      Set.of(
          S3Error.PreconditionFailed,
          S3Error.AccessDenied,
          S3Error.MethodNotAllowed,
          S3Error.NoSuchBucket,
          S3Error.NoSuchKey,
          S3Error.NoSuchUpload,
          S3Error.NoSuchVersion);

  /** Whether the index cannot serve now, so that the same call may succeed later. */
  static boolean isOutage(Throwable failure) {
    return StageFailure.cause(failure) instanceof S3Exception refused
        && (refused.error() == S3Error.ServiceUnavailable || refused.error() == S3Error.SlowDown);
  }

  /**
   * Deletes them in any order, and blocks until all have ended. One that cannot be deleted is left
   * for the next pass.
   *
   * @return the number of deleted ones
   * @throws S3Exception for an {@linkplain #isOutage outage}; some were not tried then
   */
  int carryOut(List<Due> all) {
    var window = new Semaphore(IN_FLIGHT_MAX);
    var deleted = new AtomicInteger();
    var failures = new ConcurrentLinkedQueue<Throwable>();
    var outages = new ConcurrentLinkedQueue<Throwable>();
    for (int next = 0; next < all.size() && outages.isEmpty(); next++) {
      window.acquireUninterruptibly();
      completedStage(all.get(next))
          .thenCompose(this::delete)
          .thenAccept(done -> done.ifPresent(expiry -> report(expiry, deleted)))
          .whenComplete(
              (done, failure) -> {
                if (failure != null && !isChanged(failure)) {
                  (isOutage(failure) ? outages : failures).add(StageFailure.cause(failure));
                }
                window.release();
              });
    }
    window.acquireUninterruptibly(IN_FLIGHT_MAX);
    if (!failures.isEmpty()) {
      progress.failed(failures.size());
      LOG.warn(
          "lifecycle of bucket {}: {} deletions have failed, the first with {}",
          bucket.name(),
          failures.size(),
          failures.element().toString());
    }
    if (!outages.isEmpty()) {
      throw (S3Exception) outages.element();
    }
    return deleted.get();
  }

  private void report(Expiry expiry, AtomicInteger deleted) {
    deleted.incrementAndGet();
    progress.deleted();
    index.expiries().tell(expiry);
  }

  private static boolean isChanged(Throwable failure) {
    return StageFailure.cause(failure) instanceof S3Exception refused
        && CHANGED.contains(refused.error());
  }

  /** Whether the bucket's configuration is unchanged. */
  CompletionStage<Boolean> isCurrent() {
    return index
        .findBucket(bucket.name())
        .thenApply(
            found ->
                found
                    .filter(present -> present.id().equals(bucket.id()))
                    .filter(present -> present.version() == bucket.version())
                    .isPresent());
  }

  private CompletionStage<Optional<Expiry>> delete(Due due) {
    return switch (due) {
      case Due.Current(var key, var still) -> delete(key, Optional.empty(), "", still);
      case Due.Version(var key, var id, var latest, var still) ->
          delete(key, Optional.of(id), latest, still);
      case Due.Marker(var key, var id, var latest, var made) ->
          expire(
              key,
              Optional.of(id),
              WriteCondition.NONE,
              new Judged(bucket.version(), made, "", "", latest));
      case Due.Upload(var key, var id) ->
          isCurrent().thenCompose(same -> same ? abort(key, id) : completedStage(Optional.empty()));
    };
  }

  /** Reads the object again, since a listing does not tell one write from another. */
  private CompletionStage<Optional<Expiry>> delete(
      String key, Optional<String> versionId, String latest, Predicate<ObjectInfo> still) {
    return index
        .find(bucket, key, versionId)
        .thenCompose(
            found ->
                found
                    .filter(object -> still.test(object.info()))
                    .map(object -> expire(key, versionId, like(object), judged(object, latest)))
                    .orElseGet(() -> completedStage(Optional.empty())));
  }

  private Judged judged(ObjectRecord object, String latest) {
    return new Judged(
        bucket.version(),
        object.info().lastModified(),
        object.info().headers().getOrDefault(TagSet.HEADER, ""),
        object.extents().stream().findFirst().map(Extent::streamId).orElse(""),
        latest);
  }

  private static WriteCondition like(ObjectRecord object) {
    return new WriteCondition(
        Optional.of(object.info().etag()),
        false,
        OptionalLong.of(object.info().size()),
        Optional.of(object.info().lastModified()),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private CompletionStage<Optional<Expiry>> expire(
      String key, Optional<String> versionId, WriteCondition like, Judged judged) {
    return index
        .expire(bucket, key, versionId, like, judged)
        .thenApply(
            done -> {
              var action = versionId.isEmpty() && done.marker() ? Action.MARKED : Action.DELETED;
              return done.existed()
                  ? Optional.of(new Expiry(bucket, key, done.versionId(), like.ifSize(), action))
                  : Optional.empty();
            });
  }

  private CompletionStage<Optional<Expiry>> abort(String key, String uploadId) {
    var expiry = new Expiry(bucket, key, Optional.empty(), OptionalLong.empty(), Action.ABORTED);
    return index.abortUpload(bucket, key, uploadId).thenApply(done -> Optional.of(expiry));
  }
}
