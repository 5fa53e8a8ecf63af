package coffer.node.object;

import coffer.cache.Caches;
import coffer.kms.envelope.CustomerKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.SealedKey.Purpose;
import coffer.policy.Principal;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import com.github.benmanes.caffeine.cache.Cache;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The choice of the sealed key that wraps the data keys of a new object or upload: the store's own
 * for SSE-S3, a bucket key, a key for the single object, or the seal of the customer's key for
 * SSE-C.
 */
final class WrappingKeys {
  private static final Duration STORE_KEY_LIFE = Duration.ofHours(1);
  private static final int STORE_KEY_BYTES = 512;

  private final DataKeys keys;
  private final BucketKeys bucketKeys;
  private final Clock clock;
  private final Cache<String, StoreKey> storeKeys =
      Caches.<String, StoreKey>ofHeap(128, (_, _) -> STORE_KEY_BYTES).build();

  private record StoreKey(SealedKey sealed, Instant until) {}

  WrappingKeys(DataKeys keys, BucketKeys bucketKeys, Clock clock) {
    this.keys = keys;
    this.bucketKeys = bucketKeys;
    this.clock = clock;
  }

  CompletionStage<SealedKey> choose(
      Bucket bucket, String key, ObjectEncryption encryption, Principal caller) {
    return Span.begin(Step.KMS).until(sealedKey(bucket, key, encryption, caller));
  }

  private CompletionStage<SealedKey> sealedKey(
      Bucket bucket, String key, ObjectEncryption encryption, Principal caller) {
    return switch (encryption.algorithm()) {
      case AES256 -> storeKey(bucket, caller);
      case AWS_KMS -> {
        var arn = encryption.kmsKeyArn().orElseThrow();
        var context = context(bucket, key, encryption);
        yield encryption.bucketKey()
            ? bucketKeys.current(bucket, arn, context, caller)
            : keys.seal(Purpose.OBJECT_KEY, arn, context, caller);
      }
      case AWS_KMS_DSSE ->
          keys.seal(
              Purpose.DUAL_LAYER_KEY,
              encryption.kmsKeyArn().orElseThrow(),
              context(bucket, key, encryption),
              caller);
      case CUSTOMER ->
          CompletableFuture.completedFuture(
              CustomerKey.sealedKey(encryption.customerKeySeal().orElseThrow()));
    };
  }

  /**
   * The encryption context with the addition of S3: the bucket's ARN for directory buckets and
   * bucket keys, the object's otherwise.
   */
  static Map<String, String> context(Bucket bucket, String key, ObjectEncryption encryption) {
    var context = new HashMap<>(encryption.userContext());
    switch (bucket.kind()) {
      case DIRECTORY -> context.put("aws:s3express:arn", bucket.arn());
      case GENERAL_PURPOSE ->
          context.put(
              "aws:s3:arn", encryption.bucketKey() ? bucket.arn() : bucket.arn() + "/" + key);
    }
    return context;
  }

  private CompletionStage<SealedKey> storeKey(Bucket bucket, Principal caller) {
    var now = clock.instant();
    var held = storeKeys.getIfPresent(bucket.id());
    if (held != null && now.isBefore(held.until) && keys.isCurrent(held.sealed)) {
      return CompletableFuture.completedFuture(held.sealed);
    }
    return keys.seal(Purpose.STORE, "", Map.of("bucket", bucket.id()), caller)
        .thenApply(
            made -> {
              storeKeys.put(bucket.id(), new StoreKey(made, now.plus(STORE_KEY_LIFE)));
              return made;
            });
  }
}
