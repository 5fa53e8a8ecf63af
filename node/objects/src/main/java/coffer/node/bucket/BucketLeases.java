package coffer.node.bucket;

import coffer.cache.Caches;
import coffer.store.bucket.Bucket;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The leases on bucket configurations, which save requests from asking the bucket's actor. The
 * actor answers a change only after the leases of other nodes have expired; on its own node it
 * revokes them.
 */
final class BucketLeases {
  private static final int HEAP_DIVISOR = 128;

  private final LongSupplier nanoTime;
  private final Cache<String, Lease> held =
      Caches.<String, Lease>ofHeap(HEAP_DIVISOR, (_, lease) -> lease.bucket.bytes()).build();

  private record Lease(HeldBucket bucket, long untilNanos, LocalLease loan) {}

  BucketLeases(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  long now() {
    return nanoTime.getAsLong();
  }

  Optional<Bucket> get(String name) {
    var lease = held.getIfPresent(name);
    return lease == null || lease.loan.isOver() || lease.untilNanos - now() <= 0
        ? Optional.empty()
        : lease.bucket.get();
  }

  /**
   * @param askedAt {@link #now} before the actor was asked, so that the lease expires here first
   * @param millis 0 for no lease
   */
  void put(Bucket bucket, long askedAt, long millis) {
    put(bucket, askedAt, millis, new LocalLease());
  }

  /** As above, for a revocable lease. */
  void put(Bucket bucket, long askedAt, long millis, LocalLease loan) {
    if (millis > 0) {

      held.put(bucket.name(), new Lease(HeldBucket.of(bucket), askedAt + millis * 1_000_000, loan));
    }
  }

  void drop(String name) {
    held.invalidate(name);
  }
}
