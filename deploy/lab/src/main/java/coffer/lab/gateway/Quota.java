package coffer.lab.gateway;

import java.util.concurrent.CompletableFuture;

/**
 * The number of requests that a rule may still affect. A request takes one when it arrives, and
 * gives it back if the rule turns out not to affect it.
 */
final class Quota {
  private final CompletableFuture<Void> usedUp = new CompletableFuture<>();
  private long free;
  private long unused;

  Quota(long requests) {
    this.free = requests;
    this.unused = requests;
  }

  /** Returns whether the rule may affect one more request. */
  synchronized boolean take() {
    if (free == 0) {
      return false;
    }
    free--;
    return true;
  }

  /** Takes note that a request for which {@link #take} was true has ended. */
  void settle(boolean affected) {
    boolean last;
    synchronized (this) {
      free += affected ? 0 : 1;
      unused -= affected ? 1 : 0;
      last = unused == 0;
    }
    if (last) {
      usedUp.complete(null);
    }
  }

  /** Runs the action when the last affected request has ended, or at once if it has. */
  void whenUsedUp(Runnable action) {
    usedUp.thenRun(action);
  }
}
