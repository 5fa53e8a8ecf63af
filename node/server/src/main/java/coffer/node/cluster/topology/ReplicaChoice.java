package coffer.node.cluster.topology;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Gathers the {@link Evidence} for the {@link VoterPolicy}. Before voters change, it asks every
 * node: a new leader counts silences from its election, so it would take a dead node for a live
 * one.
 */
record ReplicaChoice(PeerCalls calls) {
  /** Longest absence of a voter, for a restart or a repair, before another node replaces it. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

  /** Many heartbeats. */
  static final Duration UNHEARD_AFTER = Duration.ofSeconds(5);

  /**
   * The change that the leader should make now, if any. Blocks.
   *
   * @param silences since the leader has heard from each replica
   */
  Optional<LogMembers> next(
      Member leader, LogMembers now, List<Member> members, Map<String, Duration> silences) {
    var self = leader.raftPeer();
    var known =
        new Evidence(
            self,
            voters(now),
            longerThan(SILENCE_MAX, silences),
            longerThan(UNHEARD_AFTER, silences));
    var wished = VoterPolicy.of(members, known);
    if (!voters(wished).equals(known.voters())) {
      known = afterAsking(members, known);
      wished = VoterPolicy.of(members, known);
    }
    return voters(wished).equals(known.voters()) || VoterPolicy.hasQuorum(wished, known)
        ? VoterPolicy.change(now, wished, self)
        : Optional.empty();
  }

  private Evidence afterAsking(List<Member> members, Evidence known) {
    Set<String> unheard = ConcurrentHashMap.newKeySet();

    unheard.addAll(known.unheard());
    var asked =
        members.stream()
            .filter(one -> known.answers(one.raftPeer()) && !one.raftPeer().equals(known.leader()))
            .toList();
    var replies = PeerRoute.PING.within(UNHEARD_AFTER).askAll(calls, asked, Nothing.NOTHING).join();
    replies.failures().forEach(failed -> unheard.add(failed.node().raftPeer()));
    return new Evidence(known.leader(), known.voters(), known.silent(), unheard);
  }

  private static Set<String> voters(LogMembers replicas) {
    return replicas.voters().stream().map(LogPeer::id).collect(Collectors.toSet());
  }

  private static Set<String> longerThan(Duration limit, Map<String, Duration> silences) {
    return silences.entrySet().stream()
        .filter(silence -> silence.getValue().compareTo(limit) > 0)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
