package coffer.node.storage.drive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The searches in progress on all drives. A moved piece is deleted from its old drive only after
 * all searches have ended that began before it reached the new one. Such a search could otherwise
 * ask the new drive too early and the old one too late, and miss the piece.
 */
final class Searches {
  private volatile Generation current = new Generation();

  @GuardedBy("this")
  private CompletableFuture<Void> earlier = CompletableFuture.completedFuture(null);

  /** The searches that began between two moves. */
  static final class Generation {
    /**
     * The number of searches in progress, plus one while this is the current generation, so that it
     * cannot end while searches still join it.
     */
    private final AtomicInteger running = new AtomicInteger(1);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Ends one search. */
    void end() {
      if (running.decrementAndGet() == 0) {
        ended.complete(null);
      }
    }
  }

  /**
   * Registers a search. It may join a generation that has just ended, so that the move does not
   * wait for it. That is safe, because the search has asked no drive yet and will find the piece on
   * the new one.
   */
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
