package coffer.node.cluster.health;

import coffer.node.runtime.clock.ConditionTimer;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when a leader hands over because calls do not pass between it and other nodes, or because
 * it lacks the region's keys. No write then reaches its log, so Raft would keep it for ever. For
 * one thread.
 */
final class IsolatedLeader {
  /** Longer than the nodes take to agree that one of them has died or returned. */
  private static final Duration ISOLATION_MAX = Duration.ofSeconds(4);

  /** If no node can call any other, the leadership would otherwise move in quick circles. */
  private static final Duration HAND_OVER_PAUSE = Duration.ofSeconds(15);

  private final LongSupplier nanoTime;
  private final ConditionTimer isolation;
  private long notBeforeNanos;

  IsolatedLeader(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    isolation = new ConditionTimer(nanoTime, ProgressWatch.TICK, ISOLATION_MAX);
    notBeforeNanos = nanoTime.getAsLong();
  }

  /** To be called at each {@link ProgressWatch#TICK}. */
  boolean shouldHandOver(boolean hasBetterLeader) {
    if (!isolation.hasLasted(hasBetterLeader) || nanoTime.getAsLong() - notBeforeNanos < 0) {
      return false;
    }
    notBeforeNanos = nanoTime.getAsLong() + HAND_OVER_PAUSE.toNanos();
    return true;
  }
}
