package coffer.node.object.lifecycle;

import static java.util.concurrent.CompletableFuture.completedStage;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.FoundObject;
import coffer.node.index.record.Judged;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.BoundedParallel;
import coffer.store.object.Expiry;
import coffer.store.object.Expiry.Action;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletions that lifecycle rules ask for in one bucket. Many are under way at once, so that the
 * leader puts them into one log entry; each remains conditional on the version that was judged, and
 * on the version of the bucket's configuration.
 */
record Deletions(ObjectIndex index, Bucket bucket, LifecycleProgress progress) {
  /** A small part of a log entry, so that the writes of clients in it wait little longer. */
  static final int IN_FLIGHT_MAX = 48;

  private static final Logger LOG = LoggerFactory.getLogger(Deletions.class);

  /** The refusals for what a client has changed, locked or deleted meanwhile. */
  private static final Set<Failure> CHANGED =
      Set.of(
          Failure.CONDITION_FAILED,
          Failure.FORBIDDEN,
          Failure.DELETE_MARKER,
          Failure.NO_SUCH_BUCKET,
          Failure.NO_SUCH_KEY,
          Failure.NO_SUCH_UPLOAD,
          Failure.NO_SUCH_VERSION);

  /** A deletion with its conditions; its result is empty if nothing was there. */
  private interface Deletion {
    CompletionStage<Optional<Expiry>> start();
  }

  /** Whether the index cannot serve now, so that the same call may succeed later. */
  static boolean isOutage(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refused
        && (refused.failure() == Failure.UNAVAILABLE || refused.failure() == Failure.BUSY);
  }

  /**
   * Deletes them in any order, and blocks until all have ended. One that cannot be deleted is left
   * for the next pass.
   *
   * @return the number of deleted ones
   * @throws StoreException for an {@linkplain #isOutage outage}; some were not tried then
   */
  int carryOut(List<Due> all) {
    // All reads first, so that each commit is followed at once by the next deletions.
    var ready = forEach(all, this::prepare);
    return forEach(ready, deletion -> deletion.start().thenApply(done -> done.map(this::report)))
        .size();
  }

  /** The results of the steps that have one. Blocks. */
  private <T, R> List<R> forEach(List<T> all, Function<T, CompletionStage<Optional<R>>> step) {
    var failures = new ConcurrentLinkedQueue<Throwable>();
    var outages = new ConcurrentLinkedQueue<Throwable>();
    Function<T, CompletionStage<Optional<R>>> attempt =
        one ->
            completedStage(one)
                .thenCompose(outages.isEmpty() ? step : skipped -> completedStage(Optional.empty()))
                .exceptionally(
                    failure -> {
                      if (!isChanged(failure)) {
                        (isOutage(failure) ? outages : failures).add(StageFailure.cause(failure));
                      }
                      return Optional.empty();
                    });
    var results = BoundedParallel.map(all, IN_FLIGHT_MAX, attempt).toCompletableFuture().join();
    if (!failures.isEmpty()) {
      progress.failed(failures.size());
      LOG.warn(
          "lifecycle of bucket {}: failed deletions: {}; first cause: {}",
          bucket.name(),
          failures.size(),
          Reason.of(failures.element()));
    }
    if (!outages.isEmpty()) {
      throw (StoreException) outages.element();
    }
    return results.stream().flatMap(Optional::stream).toList();
  }

  private Expiry report(Expiry expiry) {
    progress.deleted();
    index.expiries().tell(expiry);
    return expiry;
  }

  private static boolean isChanged(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refused
        && CHANGED.contains(refused.failure());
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

  /** Empty if it is no longer due. */
  private CompletionStage<Optional<Deletion>> prepare(Due due) {
    return switch (due) {
      case Due.Current(var key, var still) -> prepare(key, Optional.empty(), "", still);
      case Due.Version(var key, var id, var latest, var still) ->
          prepare(key, Optional.of(id), latest, still);
      case Due.Marker(var key, var id, var latest, var made) -> {
        var judged = new Judged(bucket.version(), made, "", "", latest);
        yield completedStage(
            Optional.of(expiry(key, Optional.of(id), WriteCondition.NONE, judged)));
      }
      case Due.Upload(var key, var id) -> completedStage(Optional.of(() -> abort(key, id)));
    };
  }

  /** Reads the object again, since a listing does not tell one write from another. */
  private CompletionStage<Optional<Deletion>> prepare(
      String key, Optional<String> versionId, String latest, Predicate<ObjectInfo> still) {
    return index
        .findPaged(bucket, key, versionId)
        .thenCompose(
            found ->
                found
                    .filter(object -> still.test(object.info()))
                    .map(
                        object ->
                            firstStream(object)
                                .thenApply(
                                    stream ->
                                        Optional.of(
                                            expiry(
                                                key,
                                                versionId,
                                                like(object),
                                                judged(object, stream, latest)))))
                    .orElseGet(() -> completedStage(Optional.empty())));
  }

  /** Empty text if it has none, or has been replaced since it was found. */
  private CompletionStage<String> firstStream(FoundObject object) {
    CompletionStage<List<Extent>> first =
        switch (object) {
          case ObjectRecord record -> completedStage(record.extents());
          case PagedObject paged ->
              index
                  .streamsWithoutData(StreamOwner.of(bucket, paged.info()), 0, 1)
                  .thenApply(
                      page ->
                          page.filter(found -> found.group().equals(paged.group()))
                              .map(StreamPage::extents)
                              .orElse(List.of()));
        };
    return first.thenApply(extents -> extents.isEmpty() ? "" : extents.getFirst().streamId());
  }

  private Judged judged(FoundObject object, String firstStream, String latest) {
    return new Judged(
        bucket.version(),
        object.info().lastModified(),
        object.info().headers().getOrDefault(TagSet.HEADER, ""),
        firstStream,
        latest);
  }

  private static WriteCondition like(FoundObject object) {
    return new WriteCondition(
        Optional.of(object.info().etag()),
        false,
        OptionalLong.of(object.info().size()),
        Optional.of(object.info().lastModified()),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private Deletion expiry(
      String key, Optional<String> versionId, WriteCondition like, Judged judged) {
    return () ->
        index
            .expire(bucket, key, versionId, like, judged)
            .thenApply(
                done -> {
                  var action =
                      versionId.isEmpty() && done.marker() ? Action.MARKED : Action.DELETED;
                  return Optional.of(
                          new Expiry(bucket, key, done.versionId(), like.ifSize(), action))
                      .filter(expiry -> done.existed());
                });
  }

  /** The index takes no condition for this, so the rules are checked just before. */
  private CompletionStage<Optional<Expiry>> abort(String key, String uploadId) {
    var expiry = new Expiry(bucket, key, Optional.empty(), OptionalLong.empty(), Action.ABORTED);
    return isCurrent()
        .thenCompose(
            same ->
                same
                    ? index
                        .abortUpload(bucket, key, uploadId)
                        .thenApply(done -> Optional.of(expiry))
                    : completedStage(Optional.empty()));
  }
}
