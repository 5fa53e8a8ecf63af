package coffer.node.cluster.recover;

import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.route.Nothing;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The search for the nodes of a cluster that still run. Blocks. */
final class Survivors {

  private final PeerCalls calls;
  private final Map<String, Member> known = new TreeMap<>();

  /** The ids of the nodes that have answered or refused in any round. */
  private final Set<String> reached = new HashSet<>();

  /**
   * The result of asking all members once.
   *
   * @param unready members that were reached in this or an earlier round, but do not say now what
   *     they hold. They are not lost: a node that has lost the majority of its zone restarts, and
   *     is silent for a moment
   */
  record Round(RecoveryPlan plan, List<Member> unready) {}

  /**
   * @param seeds the members that a data folder last knew
   */
  Survivors(PeerCalls calls, Collection<Member> seeds) {
    this.calls = calls;
    seeds.forEach(member -> known.put(member.nodeId(), member));
  }

  /** Asks the known members, and those that they know. */
  Round ask() {
    var survivors = new LinkedHashMap<String, Survivor>();
    var asked = new HashSet<String>();
    while (!asked.containsAll(known.keySet())) {
      var next = known.values().stream().filter(node -> !asked.contains(node.nodeId())).toList();
      asked.addAll(known.keySet());
      var replies = RecoveryHandler.HOLDINGS.askAll(calls, next, Nothing.NOTHING).join();
      for (var survivor : replies.values()) {
        survivors.put(survivor.self().nodeId(), survivor);
        reached.add(survivor.self().nodeId());
        survivor.members().forEach(other -> known.putIfAbsent(other.nodeId(), other));
        known.put(survivor.self().nodeId(), survivor.self());
      }
      for (var failed : replies.failures()) {
        if (runs(failed.failure())) {
          reached.add(failed.node().nodeId());
        }
      }
    }
    // One that an interrupted recovery has fenced stays lost, should it answer before it stops.
    var fenced = survivors.values().stream().flatMap(each -> each.fenced().stream()).toList();
    var sound =
        survivors.values().stream()
            .filter(each -> !Fence.covers(fenced, each.self()))
            .sorted(
                Comparator.comparing((Survivor each) -> each.self().zone())
                    .thenComparing(each -> each.self().nodeId()))
            .toList();
    var plan = RecoveryPlan.of(sound, known.values());
    var unready =
        plan.silent().stream()
            .filter(member -> reached.contains(member.nodeId()) && !Fence.covers(fenced, member))
            .toList();
    return new Round(plan, unready);
  }

  private static boolean runs(PeerException failure) {
    return switch (failure) {
      case PeerException.Refused refused when refused.refusal() == PeerRefusal.FENCED ->
          throw new StartException(
              "this folder's node was fenced by an earlier recovery: use the folder of a survivor");
      case PeerException.NotAdmitted _ ->
          throw new StartException(
              "a running node does not know this folder's node as a member: use the folder of a"
                  + " member");
      case PeerException.Refused _, PeerException.Unreadable _ -> true;
      case PeerException.Unreached _, PeerException.Unanswered _ -> false;
    };
  }
}
