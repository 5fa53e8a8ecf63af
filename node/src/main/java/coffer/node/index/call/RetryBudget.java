package coffer.node.index.call;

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
  private double retries = SAVED_MAX;
  private long countedAt;

  RetryBudget(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    countedAt = nanoTime.getAsLong();
  }

  void countFirstAttempt() {
    firstAttempts.increment();
  }

  /** Takes a retry, if there is one. */
  synchronized boolean take() {
    long now = nanoTime.getAsLong();
    double earned =
        (now - countedAt) / 1e9 * PER_SECOND + firstAttempts.sumThenReset() * PER_FIRST_ATTEMPT;
    retries = Math.min(SAVED_MAX, retries + earned);
    countedAt = now;
    if (retries < 1) {
      return false;
    }
    retries--;
    return true;
  }
}
