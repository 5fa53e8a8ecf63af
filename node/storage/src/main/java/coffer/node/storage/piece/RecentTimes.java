package coffer.node.storage.piece;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;

/**
 * The durations of the latest calls. Their median follows the load within a few calls, and ignores
 * a slow minority, such as the calls to one node of three. Safe for use by several threads.
 */
public final class RecentTimes {
  public static final int KEPT = 31;

  @GuardedBy("this")
  private final long[] latest = new long[KEPT];

  @GuardedBy("this")
  private int next;

  @GuardedBy("this")
  private int known;

  /** Adds a call, in place of the oldest. */
  public synchronized void add(long nanos) {
    latest[next] = nanos;
    next = (next + 1) % KEPT;
    known = Math.min(known + 1, KEPT);
  }

  /** Whether enough calls were added for a median. */
  public synchronized boolean hasMedian() {
    return known > KEPT / 2;
  }

  /** Zero until more than half as many calls as are kept have been added. */
  public long medianNanos() {
    long[] sorted;
    synchronized (this) {
      sorted = latest.clone();
    }
    Arrays.sort(sorted);
    return sorted[KEPT / 2];
  }
}
