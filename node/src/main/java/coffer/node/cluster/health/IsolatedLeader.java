package coffer.node.cluster.health;

import coffer.node.runtime.clock.ConditionTimer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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

  /**
   * Another voter that answers Raft.
   *
   * @param linked whether calls pass between it and the leader, in both directions
   * @param brokenLinks the number of the group's nodes that it is not linked to; empty if unknown
   */
  record Voter(String raftPeer, boolean linked, Optional<Long> brokenLinks) {}

  IsolatedLeader(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    isolation = new ConditionTimer(nanoTime, ProgressWatch.TICK, ISOLATION_MAX);
    notBeforeNanos = nanoTime.getAsLong();
  }

  /**
   * A voter through which more nodes could write: one with fewer broken links, or one of a majority
   * that only Raft reaches. Pure.
   *
   * @param voters the number of all voters, with the leader
   * @param brokenLinks those of the leader
   */
  static Optional<String> betterLeader(int voters, long brokenLinks, List<Voter> others) {
    var unlinked = others.stream().filter(voter -> !voter.linked()).toList();
    return others.stream()
        .filter(voter -> voter.brokenLinks().orElse(brokenLinks) < brokenLinks)
        .min(Comparator.comparing(voter -> voter.brokenLinks().orElseThrow()))
        .or(() -> unlinked.stream().filter(_ -> 2 * unlinked.size() > voters).findFirst())
        .map(Voter::raftPeer);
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
