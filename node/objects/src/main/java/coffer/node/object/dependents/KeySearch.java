package coffer.node.object.dependents;

import static java.util.Objects.requireNonNull;

import coffer.node.index.ObjectIndex;
import coffer.node.peer.placement.BucketHome;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.PartKeys;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One page of the search through all buckets for what needs a key; used once. It fails if any rows
 * cannot be read, so a search that reaches its end has seen everything. A bucket's uploads are read
 * before its versions, so that one that is completed meanwhile is found as either.
 */
final class KeySearch {
  private static final int BUCKETS_MAX = 32;
  private static final int LISTINGS_MAX = 64;
  private static final int ROWS_MAX = 1000;

  private final ObjectIndex index;
  private final String keyArn;
  private final Predicate<Bucket> isDefaultOf;
  private final List<Dependent> found = new ArrayList<>();
  private final Set<String> obeying = new HashSet<>();
  private int listings;
  private long examined;

  enum Kind {
    OBJECT,
    UPLOAD,
    DEFAULT
  }

  /**
   * What needs the key: a version, an upload, or the default encryption of a bucket.
   *
   * @param key empty for a default
   * @param id of the version or upload; empty for a default
   */
  record Dependent(Kind kind, Bucket bucket, String key, String id) {}

  /**
   * @param done the name of the last bucket that is finished
   * @param cursor in the bucket after it; null at its start
   */
  record Position(String done, @Nullable Cursor cursor) {
    static final Position START = new Position("", null);

    Position {
      requireNonNull(done);
    }
  }

  /**
   * @param versions whether the uploads are finished
   * @param afterId of an upload or version; may be empty
   */
  record Cursor(String bucketId, boolean versions, String after, String afterId) {
    Cursor {
      requireNonNull(bucketId);
      requireNonNull(after);
      requireNonNull(afterId);
    }
  }

  /**
   * @param examined versions and uploads
   * @param next empty at the end
   */
  record Page(List<Dependent> found, long examined, Optional<Position> next) {}

  /**
   * @param isDefaultOf whether a bucket encrypts new objects under the key
   */
  KeySearch(ObjectIndex index, String keyArn, Predicate<Bucket> isDefaultOf) {
    this.index = index;
    this.keyArn = keyArn;
    this.isDefaultOf = isDefaultOf;
  }

  /** Finds fewer than 2,000 dependents, and perhaps none although more follow. */
  CompletionStage<Page> from(Position position) {
    return index
        .allBuckets(position.done(), BUCKETS_MAX)
        .thenCompose(buckets -> search(buckets, buckets.size() == BUCKETS_MAX, position));
  }

  private CompletionStage<Page> search(List<Bucket> buckets, boolean more, Position at) {
    if (buckets.isEmpty() || listings++ == LISTINGS_MAX || found.size() >= ROWS_MAX) {
      var next = Optional.of(at).filter(_ -> more || !buckets.isEmpty());
      return CompletableFuture.completedFuture(new Page(List.copyOf(found), examined, next));
    }
    var bucket = buckets.getFirst();
    var cursor =
        Optional.ofNullable(at.cursor())
            .filter(saved -> saved.bucketId().equals(bucket.id()))
            .orElseGet(() -> begin(bucket));
    return obeyKeyRing(bucket)
        .thenCompose(_ -> cursor.versions() ? versions(bucket, cursor) : uploads(bucket, cursor))
        .exceptionallyCompose(failure -> unread(bucket, failure))
        .thenCompose(
            next ->
                next.isPresent()
                    ? search(buckets, more, new Position(at.done(), next.get()))
                    : search(
                        buckets.subList(1, buckets.size()),
                        more,
                        new Position(bucket.name(), null)));
  }

  /**
   * The leader of a group on chosen nodes may not know yet that the key is disabled. It could then
   * commit an object under the key behind the search.
   */
  private CompletionStage<Void> obeyKeyRing(Bucket bucket) {
    return BucketHome.named(bucket)
        .filter(obeying::add)
        .map(index::obeyKeyRing)
        .orElseGet(() -> CompletableFuture.completedStage(null));
  }

  private Cursor begin(Bucket bucket) {
    if (isDefaultOf.test(bucket)) {
      found.add(new Dependent(Kind.DEFAULT, bucket, "", ""));
    }
    return new Cursor(bucket.id(), false, "", "");
  }

  private CompletionStage<Optional<Cursor>> uploads(Bucket bucket, Cursor at) {
    return index
        .listUploads(new Uploads.ListQuery(bucket, "", "", at.after(), at.afterId(), ROWS_MAX))
        .thenApply(
            page -> {
              for (var upload : page.uploads()) {
                examine(
                    upload.encryption(),
                    upload.headers(),
                    new Dependent(Kind.UPLOAD, bucket, upload.key(), upload.uploadId()));
              }
              return Optional.of(
                  new Cursor(
                      bucket.id(),
                      page.nextKey().isEmpty(),
                      page.nextKey().orElse(""),
                      page.nextUploadId().orElse("")));
            });
  }

  private CompletionStage<Optional<Cursor>> versions(Bucket bucket, Cursor at) {
    var afterId = Optional.of(at.afterId()).filter(id -> !id.isEmpty());
    return index
        .listVersions(new Objects.VersionQuery(bucket, "", "", at.after(), afterId, ROWS_MAX))
        .thenApply(
            page -> {
              for (var version : page.versions()) {
                var dependent =
                    new Dependent(Kind.OBJECT, bucket, version.key(), version.versionId());
                version
                    .object()
                    .ifPresent(object -> examine(object.encryption(), object.headers(), dependent));
              }
              return page.next()
                  .map(key -> new Cursor(bucket.id(), true, key, page.nextVersionId().orElse("")));
            });
  }

  private void examine(
      ObjectEncryption encryption, Map<String, String> headers, Dependent ifUnderKey) {
    examined++;
    if (encryption.kmsKeyArn().filter(keyArn::equals).isPresent()
        || PartKeys.of(headers).contains(keyArn)) {
      found.add(ifUnderKey);
    }
  }

  /** Also for a bucket that seems deleted: only the next listing of buckets can show that. */
  private static CompletionStage<Optional<Cursor>> unread(Bucket bucket, Throwable failure) {
    return CompletableFuture.failedFuture(
        new StoreException(Failure.UNAVAILABLE, bucket.name() + ": " + Reason.of(failure)));
  }
}
