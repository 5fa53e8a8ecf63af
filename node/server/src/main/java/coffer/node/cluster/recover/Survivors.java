package coffer.node.cluster.recover;

import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerServer;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The search for the nodes of a cluster that still run. Blocks. */
final class Survivors {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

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
    var asked = new LinkedHashMap<String, Member>();
    while (!asked.keySet().containsAll(known.keySet())) {
      var answers = new LinkedHashMap<Member, CompletableFuture<byte[]>>();
      for (var member : known.values()) {
        if (asked.putIfAbsent(member.nodeId(), member) == null) {
          var path = RecoveryHandler.PATH + RecoveryHandler.HOLDINGS;
          answers.put(member, calls.call(member, path, new byte[0], TIMEOUT).toCompletableFuture());
        }
      }
      answers.forEach(
          (member, answer) -> {
            try {
              var survivor = StatusPage.parse(answer.join(), Survivor.class);
              survivors.put(survivor.self().nodeId(), survivor);
              reached.add(survivor.self().nodeId());
              survivor.members().forEach(other -> known.putIfAbsent(other.nodeId(), other));
              known.put(survivor.self().nodeId(), survivor.self());
            } catch (CompletionException failed) {
              if (runs(StageFailure.cause(failed))) {
                reached.add(member.nodeId());
              }
            } catch (IllegalArgumentException unreadable) {
              reached.add(member.nodeId());
            }
          });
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

  private static boolean runs(Throwable failure) {
    if (PeerServer.saysFenced(failure)) {
      throw new StartException(
          "this folder's node was fenced by an earlier recovery: use the folder of a survivor");
    }
    if (PeerServer.saysNotAMember(failure)) {
      throw new StartException(
          "a running node does not know this folder's node as a member: use the folder of a"
              + " member");
    }
    return failure instanceof PeerException peer && peer.kind() == PeerException.Kind.REFUSED;
  }
}
