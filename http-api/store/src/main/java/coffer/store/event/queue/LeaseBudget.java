package coffer.store.event.queue;

import java.util.HashMap;
import java.util.Map;

/**
 * The limits of received messages that have not been deleted, each of which takes about 160 bytes
 * of the heap. Calls that overlap may exceed them by a batch each.
 */
final class LeaseBudget {
  private final int ofAccountMax;
  private final int ofAllMax;
  private final Map<String, Integer> byAccount = new HashMap<>();
  private int all;

  LeaseBudget(int ofAccountMax, int ofAllMax) {
    this.ofAccountMax = ofAccountMax;
    this.ofAllMax = ofAllMax;
  }

  /** How many more the account may have. */
  synchronized int room(String account) {
    return Math.max(0, Math.min(ofAllMax - all, ofAccountMax - byAccount.getOrDefault(account, 0)));
  }

  /**
   * @param leases negative for those that have ended
   */
  synchronized void add(String account, int leases) {
    all += leases;
    byAccount.merge(account, leases, Integer::sum);
    byAccount.remove(account, 0);
  }
}
