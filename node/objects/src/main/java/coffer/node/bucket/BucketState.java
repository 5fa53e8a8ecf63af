package coffer.node.bucket;

import coffer.kms.envelope.SealedKey;
import coffer.store.bucket.Bucket;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The immutable state of a bucket's actor.
 *
 * @param bucket the configuration as last read or written; empty when unknown
 * @param readAt start of that read or write
 * @param lentUntil when the last lease of another node expires, by a monotonic clock, in ns
 */
record BucketState(Optional<HeldBucket> bucket, Instant readAt, long lentUntil) {
  /**
   * Time for which the configuration is served before it is read again. A change that did not reach
   * the actor takes this long to become effective, plus {@link #LEASE}; its writer waits for that.
   */
  static final Duration CONFIGURATION_LIFE = Duration.ofSeconds(2);

  /**
   * Time for which another node may use the configuration without asking. Changes are answered no
   * sooner than that.
   */
  static final Duration LEASE = Duration.ofMillis(250);

  /** Time for which a bucket key is used for new objects. */
  static final Duration KEY_LIFE = Duration.ofMinutes(5);

  /**
   * The state of a new actor.
   *
   * @param nanoTime by the clock of {@link #lentUntil}
   * @param lent whether an earlier actor may have granted leases
   */
  static BucketState unknown(long nanoTime, boolean lent) {
    var state = new BucketState(Optional.empty(), Instant.MIN, nanoTime);
    return lent ? state.lent(nanoTime) : state;
  }

  /**
   * The scope of a bucket key.
   *
   * @param requester names the principal that it was created for, and the key material of that time
   */
  record KeyUse(String bucketId, String keyArn, String requester, Map<String, String> context) {
    private static final int FIXED_BYTES = 1000;

    /** An estimate of its memory, with that of a sealed key, which repeats the context. */
    long bytes() {
      return FIXED_BYTES
          + 4L * requester.length()
          + context.entrySet().stream()
              .mapToLong(pair -> 200 + 4L * (pair.getKey().length() + pair.getValue().length()))
              .sum();
    }
  }

  record HeldKey(SealedKey key, Instant until) {}

  /** The configuration, unless it has expired. */
  Optional<Bucket> fresh(Instant now) {
    return bucket
        .filter(known -> now.isBefore(readAt.plus(CONFIGURATION_LIFE)))
        .flatMap(HeldBucket::get);
  }

  /** The remaining life of the configuration, at most {@link #CONFIGURATION_LIFE}. */
  long lifeMillis(Instant now) {
    long life = CONFIGURATION_LIFE.toMillis();
    return Math.clamp(Duration.between(now, readAt).toMillis() + life, 0, life);
  }

  BucketState with(Optional<Bucket> read, Instant began) {
    return new BucketState(read.map(HeldBucket::of), began, lentUntil);
  }

  /** Records a lease granted at that time. */
  BucketState lent(long nanoTime) {
    return new BucketState(bucket, readAt, nanoTime + LEASE.toNanos());
  }

  /** The remaining time of the last lease; not positive when it has expired. */
  Duration lentFor(long nanoTime) {
    return Duration.ofNanos(lentUntil - nanoTime);
  }
}
