package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.runtime.clock.Intervals;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The nodes that have lately failed to take shards. They get none for a while, so that the retry of
 * a failed upload goes to stand-ins or is written as copies. Safe for use by several threads.
 */
final class AvoidedNodes {
  /** Longer than clients wait before they retry. */
  static final Duration PAUSE = Intervals.seconds(10);

  private final LongSupplier nanoTime;
  private final Map<String, Long> failedAt = new ConcurrentHashMap<>();

  AvoidedNodes(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void add(Member node) {
    failedAt.put(node.nodeId(), nanoTime.getAsLong());
  }

  boolean contains(Member node) {
    var last = failedAt.get(node.nodeId());
    return last != null && nanoTime.getAsLong() - last < PAUSE.toNanos();
  }
}
