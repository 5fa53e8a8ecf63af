package coffer.http.batch;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Workers or memory, divided equally among the accounts that use them. Safe for use by several
 * threads.
 *
 * <p>A running task cannot give anything back, and may take hours under a rate limit. So an account
 * does not wait for others that hold more than their share: it overdraws the capacity, up to twice
 * that, while they get nothing new. An account that holds nothing is served in any case.
 */
final class FairShare {
  private final long capacity;
  private final Map<String, Long> heldByAccount = new HashMap<>();
  private long total;

  FairShare(long capacity) {
    this.capacity = capacity;
  }

  /** Takes an amount, and returns false if the account's share had no room for it in time. */
  synchronized boolean tryAcquire(String account, long amount, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!hasRoom(account, amount)) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    heldByAccount.merge(account, amount, Long::sum);
    total += amount;
    return true;
  }

  private boolean hasRoom(String account, long amount) {
    var held = heldByAccount.get(account);
    return held == null
        || (held + amount <= capacity / heldByAccount.size() && total + amount <= 2 * capacity);
  }

  synchronized void release(String account, long amount) {
    heldByAccount.computeIfPresent(account, (_, held) -> held == amount ? null : held - amount);
    total -= amount;
    notifyAll();
  }
}
