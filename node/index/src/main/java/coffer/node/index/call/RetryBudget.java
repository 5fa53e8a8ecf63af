package coffer.node.index.call;

import coffer.worker.TokenBucket;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The retries that a node may send to a group: a fixed rate, and a share of its first attempts.
 * Without it, every waiting call asks every node several times a second, just when the nodes are
 * busy or hold an election. Thread-safe.
 */
final class RetryBudget {
  static final int PER_SECOND = 100;
  static final int SAVED_MAX = 100;
  static final double PER_FIRST_ATTEMPT = 0.1;

  private final LongSupplier nanoTime;
  private final LongAdder firstAttempts = new LongAdder();
  private final TokenBucket retries;

  RetryBudget(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    retries = new TokenBucket(SAVED_MAX, nanoTime.getAsLong());
  }

  void countFirstAttempt() {
    firstAttempts.increment();
  }

  /** Takes a retry, if there is one. */
  synchronized boolean take() {
    retries.take(-PER_FIRST_ATTEMPT * (double) firstAttempts.sumThenReset());
    retries.fill(PER_SECOND, SAVED_MAX, nanoTime.getAsLong());
    if (retries.left() < 1) {
      return false;
    }
    retries.take(1);
    return true;
  }
}
