package coffer.node.bucket;

import coffer.store.bucket.Bucket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The leases on bucket configurations, which save requests from asking the bucket's actor. The
 * actor answers a change only after the leases of other nodes have expired; on its own node it
 * revokes them.
 */
final class BucketLeases {
  private static final int HELD_MAX = 10_000;

  private final LongSupplier nanoTime;
  private final Map<String, Lease> held = new ConcurrentHashMap<>();

  private record Lease(Bucket bucket, long untilNanos, LocalLease loan) {}

  BucketLeases(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  long now() {
    return nanoTime.getAsLong();
  }

  Optional<Bucket> get(String name) {
    var lease = held.get(name);
    return lease == null || lease.loan.isOver() || lease.untilNanos - now() <= 0
        ? Optional.empty()
        : Optional.of(lease.bucket);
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
      if (held.size() >= HELD_MAX) {
        held.clear();
      }
      held.put(bucket.name(), new Lease(bucket, askedAt + millis * 1_000_000, loan));
    }
  }

  void drop(String name) {
    held.remove(name);
  }
}
