package coffer.node.index.group;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The limit on a group's concurrent reads. It also detects sequential reads, as of one client that
 * waits for each answer; threads may overwrite each other's counts of these, which at most changes
 * the result for a moment.
 */
final class ReadLimiter {
  private static final int ALONE_MIN = 64;

  private final int max;
  private final AtomicInteger reads = new AtomicInteger();
  private volatile int alone;

  /**
   * @param max limit of concurrent reads
   */
  ReadLimiter(int max) {
    this.max = max;
  }

  /** Starts a read; false when there are too many. After true, {@link #end} must follow. */
  boolean begin() {
    int now = reads.incrementAndGet();
    if (now > max) {
      reads.decrementAndGet();
      return false;
    }
    int before = alone;
    int after = now > 1 ? 0 : Math.min(before + 1, ALONE_MIN);
    if (after != before) {
      alone = after;
    }
    return true;
  }

  void end() {
    reads.decrementAndGet();
  }

  /** Whether none of the last {@value #ALONE_MIN} reads overlapped another. */
  boolean oneAtATime() {
    return alone >= ALONE_MIN;
  }
}
