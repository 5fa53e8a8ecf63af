package coffer.node.storage.replica;

import coffer.node.peer.Member;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The patience with replicas that fall behind the quorum. On a busy cluster each does now and then,
 * and to drop it would add the work of repair to the load; so the blob waits. A node that is slow
 * or hangs must not set the pace: it exhausts the patience, and then gets none for a while. Safe
 * for use by several threads.
 */
public final class Stragglers {
  /** A blob waits this long for a replica in total, and further for half of its own time. */
  public static final Duration PATIENCE = Duration.ofMillis(500);

  /** Limit of a single wait. */
  static final Duration WAIT_MAX = Duration.ofSeconds(1);

  /** How long nobody waits for a node that has exhausted the patience. */
  public static final Duration IMPATIENCE = Duration.ofSeconds(10);

  /** A timer, as {@link coffer.kms.stage.Timeouts#unless}. */
  @FunctionalInterface
  public interface Timer {
    void unless(CompletableFuture<?> end, long nanos, Runnable otherwise);
  }

  private final LongSupplier nanoTime;
  private final Timer timer;

  /** When nodes have last exhausted the patience, by their ids. */
  private final Map<String, Long> exhausted = new ConcurrentHashMap<>();

  public Stragglers(LongSupplier nanoTime, Timer timer) {
    this.nanoTime = nanoTime;
    this.timer = timer;
  }

  /** Starts the account of a replica that is being written to this node. */
  public Patience with(Member node) {
    return new Patience(node.nodeId());
  }

  /** The waits of one blob for one replica. Not thread-safe. */
  public final class Patience {
    private final String nodeId;
    private final long begun = nanoTime.getAsLong();
    private CompletableFuture<Void> wait = CompletableFuture.completedFuture(null);
    private long waitBegun;
    private long waitedNanos;

    private Patience(String nodeId) {
      this.nodeId = nodeId;
    }

    /**
     * Begins a wait for the replica, or continues it.
     *
     * @param tooLate runs on another thread, unless the wait {@linkplain #end ends} in time
     * @return false when the replica is not waited for
     */
    public boolean await(Runnable tooLate) {
      if (!wait.isDone()) {
        return true;
      }
      long now = nanoTime.getAsLong();
      var last = exhausted.get(nodeId);
      if (last != null && now - last < IMPATIENCE.toNanos()) {
        return false;
      }
      wait = new CompletableFuture<>();
      waitBegun = now;
      long left = PATIENCE.toNanos() + (now - begun) / 2 - waitedNanos;
      if (left <= 0) {
        exhausted.put(nodeId, now);
        return false;
      }
      timer.unless(
          wait,
          Math.min(left, WAIT_MAX.toNanos()),
          () -> {
            exhausted.put(nodeId, nanoTime.getAsLong());
            tooLate.run();
          });
      return true;
    }

    /** Ends the wait, if there is one. */
    public void end() {
      if (wait.complete(null)) {
        waitedNanos += nanoTime.getAsLong() - waitBegun;
      }
    }
  }
}
