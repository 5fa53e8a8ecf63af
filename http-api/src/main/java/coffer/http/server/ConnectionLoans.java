package coffer.http.server;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The decisions that share the connections of a full server among accounts. An account with few
 * borrows a reserved place, and the account with the most pays it back: with a connection that is
 * idle or has just been answered, and only if the loans run out, with a transfer in progress.
 *
 * <p>Thread-safe. The lock is taken only for a loan, and by the registry's check.
 */
final class ConnectionLoans {
  /** Most requests end within this time, so that nothing needs to be cut off. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final int loansMax;

  /** When each loan was made, the oldest first. Guarded by this. */
  private final Deque<Long> loans = new ArrayDeque<>();

  private volatile @Nullable Recall recall;

  private record Recall(String account, AtomicInteger left) {}

  /**
   * @param owed the number of places to pay back
   * @param overdue how many of these justify cutting off a transfer
   */
  record Debt(int owed, int overdue) {}

  ConnectionLoans(int loansMax) {
    this.loansMax = loansMax;
  }

  /**
   * Lends a place to an account that would then have at most half as many as the largest. The
   * margin keeps two busy accounts from cutting off each other's transfers in turn.
   *
   * @param own the number of connections that the account has
   * @param largest the most that any account has
   * @param excess the number of reserved places in use
   */
  boolean lend(boolean signed, int own, int largest, int excess, long now) {
    if (largest < 2 * (own + 1) || excess >= limit(signed, own)) {
      return false;
    }
    synchronized (this) {
      loans.add(now);
      keepLatest(loansMax);
    }
    return true;
  }

  /** The last quarter is for newcomers, so that one growing account cannot shut out the next. */
  private int limit(boolean signed, int own) {
    if (!signed) {
      return tolerated();
    }
    return own <= 1 ? loansMax : loansMax - loansMax / 4;
  }

  /** So many loans never cost a transfer. Callers without a key get no more. */
  private int tolerated() {
    return loansMax / 2;
  }

  /**
   * Forgets the loans that ended connections have paid back, and returns the rest.
   *
   * @param excess the number of reserved places in use; negative if others are free
   */
  synchronized Debt review(int excess, long now) {
    keepLatest(Math.max(0, excess));
    long old = loans.stream().filter(since -> now - since >= PATIENCE.toNanos()).count();
    return new Debt(loans.size(), Math.clamp(loans.size() - tolerated(), 0, (int) old));
  }

  private void keepLatest(int count) {
    while (loans.size() > count) {
      loans.remove();
    }
  }

  /** Makes the account's next responses end their connections, in place of any earlier recall. */
  void recall(String account, int count) {
    recall = new Recall(account, new AtomicInteger(count));
  }

  void endRecall() {
    recall = null;
  }

  /** Whether the response that is about to be sent to this account must end its connection. */
  boolean takesBack(String account) {
    var current = recall;
    return current != null
        && current.account().equals(account)
        && current.left().getAndDecrement() > 0;
  }
}
