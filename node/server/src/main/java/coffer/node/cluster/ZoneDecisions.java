package coffer.node.cluster;

import coffer.stage.Backoff;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The decisions by which the nodes of a zone form one Pekko cluster without a designated first
 * node. A wrong decision costs a second cluster, which holds soft state only: the guard detects it,
 * and the nodes of the smaller one rejoin.
 */
final class ZoneDecisions {
  /** Number of rounds with the same answers before a node founds the cluster. */
  static final int EQUAL_ROUNDS = 2;

  /** Time that the lowest of the answering nodes waits for the others, which may be dead. */
  static final Duration ALONE_AFTER = Duration.ofSeconds(20);

  /** Time after which an actor system counts as having been stable. */
  static final Duration STABLE_AFTER = Duration.ofMinutes(1);

  private static final int BACK_OFF_FACTOR_MAX = 8;

  private ZoneDecisions() {}

  /** The action after a round. */
  sealed interface Step {
    /** Join a node's cluster. */
    record JoinNode(String nodeId) implements Step {}

    /** Found the cluster. */
    record JoinSelf() implements Step {}

    record Wait() implements Step {}
  }

  /**
   * The results of the previous rounds.
   *
   * @param answering nodes that answered in the last one
   * @param equal number of successive rounds with that result
   */
  record Rounds(Set<String> answering, int equal) {
    static final Rounds NONE = new Rounds(Set.of(), 0);

    Rounds then(Set<String> now) {
      return new Rounds(now, now.equals(answering) ? equal + 1 : 1);
    }
  }

  /** The answering nodes, including this one. */
  static Set<String> answering(String self, Collection<ZoneAnswer> others) {
    var all =
        others.stream().map(ZoneAnswer::nodeId).collect(Collectors.toCollection(TreeSet::new));
    all.add(self);
    return all;
  }

  /**
   * Decides for a node that is in no cluster yet.
   *
   * @param zone all nodes of the zone, including {@code self}
   * @param others the answers of other nodes
   * @param rounds including this one
   * @param waited time since the first round
   */
  static Step step(
      String self,
      Set<String> zone,
      Collection<ZoneAnswer> others,
      Rounds rounds,
      Duration waited) {
    var there =
        others.stream()
            .filter(ZoneAnswer::member)
            .max(
                Comparator.comparingInt(ZoneAnswer::members)
                    .thenComparing(ZoneAnswer::nodeId, Comparator.reverseOrder()));
    if (there.isPresent()) {
      return new Step.JoinNode(there.get().nodeId());
    }
    if (zone.equals(Set.of(self))) {
      return new Step.JoinSelf();
    }
    var lowest = rounds.answering().stream().allMatch(other -> self.compareTo(other) <= 0);
    var majority = 2 * rounds.answering().size() > zone.size();
    if (lowest
        && ((majority && rounds.equal() >= EQUAL_ROUNDS) || waited.compareTo(ALONE_AFTER) >= 0)) {
      return new Step.JoinSelf();
    }
    return new Step.Wait();
  }

  /**
   * Whether this node's cluster must give way: the zone has another one with more members, or with
   * as many and a lower address. Both sides reach opposite results.
   */
  static boolean givesWay(ZoneAnswer own, ZoneAnswer other) {
    if (!own.member() || !other.member() || own.incarnation().equals(other.incarnation())) {
      return false;
    }
    return own.members() == other.members()
        ? own.lowest().compareTo(other.lowest()) > 0
        : own.members() < other.members();
  }

  /**
   * Whether all nodes of the zone are in one cluster and agree on its members, so that no bucket
   * has two actors. A node that was removed while it stood still has an older view, and disagrees.
   *
   * @param asked number of the zone's other nodes
   */
  static boolean united(ZoneAnswer own, Collection<ZoneAnswer> others, int asked) {
    return own.member()
        && own.members() > asked
        && others.size() == asked
        && others.stream()
            .allMatch(
                other ->
                    other.incarnation().equals(own.incarnation())
                        && other.members() == own.members());
  }

  /**
   * The pause before a rejoin. It doubles while actor systems do not last, since starting them adds
   * to the load that ends them.
   *
   * @param last the pause before the last rejoin; zero if there was none
   * @param lived how long the last actor system has run
   */
  static Duration backOff(Duration first, Duration last, Duration lived) {
    var pauses = new Backoff(first, first.multipliedBy(BACK_OFF_FACTOR_MAX));
    return lived.compareTo(STABLE_AFTER) >= 0 ? first : pauses.after(last);
  }
}
