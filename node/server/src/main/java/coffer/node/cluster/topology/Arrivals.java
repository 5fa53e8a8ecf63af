package coffer.node.cluster.topology;

import coffer.node.peer.Member;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Tells whether more nodes are about to become ready. A group that waits for them adds all in one
 * change. Otherwise they would wait for the change that adds the first, and then for their own. For
 * one thread.
 */
final class Arrivals {
  /** A node that is stuck while it joins delays the others for no longer than this. */
  static final Duration WAIT_MAX = Duration.ofSeconds(3);

  private final LongSupplier nanoTime;
  private long ready;
  private long arrivedNanos;

  Arrivals(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Whether a node has just become ready while another is still joining. */
  boolean areExpected(List<Member> members) {
    long nowReady = members.stream().filter(node -> node.state() != Member.State.JOINING).count();
    if (nowReady > ready) {
      arrivedNanos = nanoTime.getAsLong();
    }
    ready = nowReady;
    return ready < members.size() && nanoTime.getAsLong() - arrivedNanos < WAIT_MAX.toNanos();
  }
}
