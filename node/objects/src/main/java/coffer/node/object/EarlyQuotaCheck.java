package coffer.node.object;

import coffer.node.index.ObjectIndex;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.Body;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Uploads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The refusal of a long body that does not fit into a quota, before it is read. It reserves
 * nothing: the index decides with the write.
 */
record EarlyQuotaCheck(ObjectIndex index) {
  /** Storing and dropping a shorter body costs about as much as asking. */
  private static final long BYTES_MIN = 1 << 20;

  /** Runs the write of an object, unless it fails with QuotaExceeded first. */
  <T> CompletionStage<T> put(
      Bucket bucket, String key, Body body, Supplier<CompletionStage<T>> write) {
    return checked(bucket, body, () -> replaced(bucket, key), write);
  }

  /** As {@link #put}, for a write that replaces nothing. */
  <T> CompletionStage<T> append(Bucket bucket, Body body, Supplier<CompletionStage<T>> write) {
    return checked(bucket, body, () -> CompletableFuture.completedStage(0L), write);
  }

  /** As {@link #put}, for a part. */
  <T> CompletionStage<T> part(
      Bucket bucket,
      Uploads.Upload upload,
      int number,
      Body body,
      Supplier<CompletionStage<T>> write) {
    return checked(bucket, body, () -> replaced(bucket, upload, number), write);
  }

  private <T> CompletionStage<T> checked(
      Bucket bucket,
      Body body,
      Supplier<CompletionStage<Long>> replaced,
      Supplier<CompletionStage<T>> write) {
    long length = body.length().orElse(0);
    if (length < BYTES_MIN || !index.quotas().limits(bucket)) {
      return write.get();
    }
    return replaced
        .get()
        .thenCompose(freed -> index.quotas().requireRoom(bucket, length - freed))
        .thenCompose(fits -> write.get());
  }

  /** A lookup fails for a delete marker, which frees nothing; else the write finds the cause. */
  private CompletionStage<Long> replaced(Bucket bucket, String key) {
    if (bucket.versioning().equals(Optional.of(Versioning.ENABLED))) {
      return CompletableFuture.completedStage(0L);
    }
    return index
        .info(bucket, key, bucket.versioning().map(suspended -> "null"))
        .thenApply(found -> found.map(ObjectInfo::size).orElse(0L))
        .exceptionally(failure -> Failures.isRefusal(failure) ? 0 : Long.MAX_VALUE);
  }

  private CompletionStage<Long> replaced(Bucket bucket, Uploads.Upload upload, int number) {
    return index
        .parts(bucket, upload, number - 1, 1)
        .thenApply(
            parts ->
                parts.stream()
                    .filter(part -> part.number() == number)
                    .mapToLong(Uploads.Part::size)
                    .sum());
  }
}
