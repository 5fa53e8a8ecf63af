package coffer.node.storage.drive;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The searches in progress on all drives. A piece that moves leaves its old drive only when those
 * have ended that began before it arrived: they might ask the new drive too early and the old one
 * too late.
 */
final class Searches {
  private volatile Generation current = new Generation();
  private CompletableFuture<Void> earlier = CompletableFuture.completedFuture(null);

  /** The searches that began between two moves. */
  static final class Generation {
    /** One more while it is the current one. */
    private final AtomicInteger running = new AtomicInteger(1);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Ends one search. */
    void end() {
      if (running.decrementAndGet() == 0) {
        ended.complete(null);
      }
    }
  }

  /** A search that joins a generation just after its end has asked no drive yet, and is safe. */
  Generation begin() {
    var joined = current;
    joined.running.incrementAndGet();
    return joined;
  }

  /** Completes when all searches have ended that are in progress now. */
  CompletableFuture<Void> afterThose() {
    Generation last;
    CompletableFuture<Void> all;
    synchronized (this) {
      last = current;
      current = new Generation();
      all = CompletableFuture.allOf(earlier, last.ended);
      earlier = all;
    }
    last.end();
    return all;
  }
}
