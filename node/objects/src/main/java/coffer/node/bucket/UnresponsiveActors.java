package coffer.node.bucket;

import coffer.cache.Caches;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The buckets whose actors have not answered lately. It takes seconds to notice a dead node, or to
 * move a shard; meanwhile requests do not wait for a timeout.
 */
final class UnresponsiveActors {
  private static final long PASSED_BY_NANOS = 2_000_000_000L;
  private static final int HEAP_DIVISOR = 512;

  private final LongSupplier nanoTime;
  private final Map<String, Long> until =
      Caches.<String, Long>ofHeap(HEAP_DIVISOR, (bucket, _) -> bucket.length()).build().asMap();

  UnresponsiveActors(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Whether to bypass the actor; when the time is over, a single request tries it again. */
  boolean passBy(String bucket) {
    var end = until.get(bucket);
    if (end == null) {
      return false;
    }
    long now = nanoTime.getAsLong();
    return now - end < 0 || !until.replace(bucket, end, now + PASSED_BY_NANOS);
  }

  /** Whether the actor has not answered since it last failed to. */
  boolean isSilent(String bucket) {
    return until.containsKey(bucket);
  }

  void silent(String bucket) {

    until.put(bucket, nanoTime.getAsLong() + PASSED_BY_NANOS);
  }

  void answered(String bucket) {
    if (!until.isEmpty()) {
      until.remove(bucket);
    }
  }
}
