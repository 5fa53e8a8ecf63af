package coffer.node.cluster.health;

import coffer.node.runtime.clock.ConditionTimer;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures a replica's lag in time: for how long it has lacked an entry that another had applied. A
 * replica that trails a busy leader by a moment is never late. For one thread.
 */
final class ReplicaLag {
  /** As long as a request waits for the index. */
  static final Duration LAG_MAX = Duration.ofSeconds(10);

  private final ConditionTimer timer;
  private long awaitedIndex;

  ReplicaLag(LongSupplier nanoTime) {
    timer = new ConditionTimer(nanoTime, ProgressWatch.TICK, LAG_MAX);
  }

  /**
   * To be called at each {@link ProgressWatch#TICK}.
   *
   * @param latest the highest index that other replicas are known to have applied
   */
  boolean isLate(long applied, long latest) {
    boolean waiting = applied < Math.min(awaitedIndex, latest);
    if (!waiting) {
      awaitedIndex = latest;
    }
    return timer.hasLasted(waiting);
  }
}
