package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.storage.piece.RecentTimes;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * When a read counts as slow, so that another way is tried beside it. The time rises when all reads
 * are slow, since second reads would then only add to the load, and second reads have a budget of
 * cells, unless they prove to have been needed. A node that was lately far slower than usual, or
 * has such a drive, gets little time. Safe for use by several threads.
 */
final class ReadTimes {
  static final Duration SLOW_MIN = Duration.ofMillis(300);

  /** As {@link #SLOW_MIN}, for a node that was late. */
  static final Duration SUSPECT_SLOW_MIN = Duration.ofMillis(5);

  /** How long a node counts as one that was late. */
  static final Duration SUSPICION = Duration.ofSeconds(10);

  /** Second reads of so many cells may be in progress, or be needless in a row. */
  static final int HEDGED_CELLS_MAX = 256;

  /** So many reads pay for each cell of a needless second read. */
  static final int READS_PER_HEDGED_CELL = 20;

  private static final int CREDIT_MAX = HEDGED_CELLS_MAX * READS_PER_HEDGED_CELL;

  private static final Duration LATE_MIN = Duration.ofMillis(100);
  private static final int SLOW_FACTOR = 4;
  private static final int SUSPECT_SLOW_FACTOR = 2;
  private static final int SORTED_EVERY = 4;
  private static final int LATE_FACTOR = 16;

  private final LongSupplier nanoTime;
  private final RecentTimes reads = new RecentTimes();
  private final Map<String, Long> lateAt = new ConcurrentHashMap<>();

  /** In reads. */
  private final AtomicInteger credit = new AtomicInteger(CREDIT_MAX);

  private final AtomicInteger recorded = new AtomicInteger();
  private volatile long usualNanos;

  ReadTimes(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Notes a read that was answered. */
  void record(Member node, long nanos) {
    if (nanos > lateNanos()) {
      late(node);
    }
    reads.add(nanos);
    // Not for each read, since it sorts.
    if (recorded.incrementAndGet() % SORTED_EVERY == 0) {
      usualNanos = reads.medianNanos();
    }
    earn(1);
  }

  /** The time after which a read makes its node a suspect. */
  long lateNanos() {
    return Math.max(LATE_MIN.toNanos(), LATE_FACTOR * usualNanos);
  }

  void late(Member node) {
    lateAt.put(node.nodeId(), nanoTime.getAsLong());
  }

  long slowNanos() {
    return Math.max(SLOW_MIN.toNanos(), SLOW_FACTOR * usualNanos);
  }

  long slowNanos(Member node) {
    var last = lateAt.get(node.nodeId());
    return last != null && nanoTime.getAsLong() - last < SUSPICION.toNanos()
        ? Math.max(SUSPECT_SLOW_MIN.toNanos(), SUSPECT_SLOW_FACTOR * usualNanos)
        : slowNanos();
  }

  /** Pays for a second read of so many cells, if the budget allows it. */
  boolean mayHedge(int cells) {
    int cost = cells * READS_PER_HEDGED_CELL;
    return credit.getAndUpdate(left -> left < cost ? left : left - cost) >= cost;
  }

  /** Pays back a second read that was needed, or was not made. */
  void refund(int cells) {
    earn(cells * READS_PER_HEDGED_CELL);
  }

  private void earn(int more) {
    credit.updateAndGet(left -> Math.min(left + more, CREDIT_MAX));
  }
}
