package coffer.http.server.load;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * The last guard of the heap. Each use of it has a bound, but the bounds add up to more than there
 * is, since a node hardly ever reaches all at once. While the heap stays nearly full after a
 * collection, each account may begin only a few requests at a time. Thread-safe.
 */
final class HeapPressure {
  static final int REQUESTS_MAX = 4;
  static final long CHECK_NANOS = Duration.ofMillis(10).toNanos();

  /** Once the old generation is full, every collection is a full one. */
  private static final double FULL = 0.9;

  /** An idle node does not collect, so an old finding is confirmed before it refuses anybody. */
  static final long CONFIRMATION_NANOS = Duration.ofSeconds(5).toNanos();

  /** The heap of a process. */
  interface Heap {
    /** Whether more than this part of the old generation outlived its last collection. */
    boolean keepsMoreThan(double part);

    void collect();
  }

  static final Heap OF_PROCESS =
      new Heap() {
        @Override
        public boolean keepsMoreThan(double part) {
          var runtime = Runtime.getRuntime();
          // The first comparison spares most nodes the classes for the second.
          return runtime.totalMemory() - runtime.freeMemory()
                  > part / 2 * (double) runtime.maxMemory()
              && ManagementFactory.getMemoryPoolMXBeans().stream()
                  .map(MemoryPoolMXBean::getCollectionUsage)
                  .filter(Objects::nonNull)
                  .max(Comparator.comparingLong(MemoryUsage::getMax))
                  .filter(old -> old.getUsed() > part * (double) old.getMax())
                  .isPresent();
        }

        @Override
        public void collect() {
          System.gc();
        }
      };

  private final Heap heap;
  private final LongSupplier nanoTime;
  private volatile long checkedAt;
  private volatile boolean full;

  @GuardedBy("this")
  private long confirmedAt;

  /** The requests that each account has begun on a full heap, and that have not ended. */
  @GuardedBy("this")
  private final Map<String, Integer> begun = new HashMap<>();

  HeapPressure(Heap heap, LongSupplier nanoTime) {
    this.heap = heap;
    this.nanoTime = nanoTime;
    checkedAt = nanoTime.getAsLong();
    confirmedAt = checkedAt - CONFIRMATION_NANOS;
  }

  boolean isFull() {
    long now = nanoTime.getAsLong();
    if (now - checkedAt >= CHECK_NANOS) {
      checkedAt = now;
      full = heap.keepsMoreThan(FULL) && isConfirmed(now);
    }
    return full;
  }

  private synchronized boolean isConfirmed(long now) {
    if (now - confirmedAt < CONFIRMATION_NANOS) {
      return true;
    }
    confirmedAt = now;
    heap.collect();
    return heap.keepsMoreThan(FULL);
  }

  /** Counts a request on a full heap, which must then {@link #end}; false if it is one too many. */
  synchronized boolean begin(String account) {
    boolean allowed = begun.getOrDefault(account, 0) < REQUESTS_MAX;
    if (allowed) {
      begun.merge(account, 1, Integer::sum);
    }
    return allowed;
  }

  synchronized void end(String account) {
    begun.computeIfPresent(account, (_, count) -> count == 1 ? null : count - 1);
  }
}
