package coffer.node.cluster.recover;

import coffer.node.index.log.LogPeer;
import coffer.node.index.log.LogTail;
import coffer.node.peer.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a running node holds, as it reports it in JSON.
 *
 * @param members the nodes of the cluster, by its own rows
 * @param fenced see {@link Fence}
 */
record Survivor(Member self, List<Member> members, List<Replica> replicas, Set<String> fenced) {
  /** A leader takes some seconds to step down, in case it has only paused. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(1);

  /**
   * Its replica of a group.
   *
   * @param leads as a leader that {@linkplain #hearsQuorum hears a quorum}
   */
  record Replica(String group, boolean leads, LogTail log, boolean rolledBack) {
    Replica(String group, boolean leads, LogTail log) {
      this(group, leads, log, false);
    }
  }

  Survivor {
    members = List.copyOf(members);
    replicas = List.copyOf(replicas);
    fenced = Set.copyOf(fenced);
  }

  /**
   * Whether a leader has heard from a majority of each list of voters within the last second.
   *
   * @param silences by the Raft peer ids of the others
   */
  static boolean hearsQuorum(
      String leader, List<List<String>> voters, Map<String, Duration> silences) {
    Predicate<String> heard =
        voter ->
            voter.equals(leader)
                || silences.getOrDefault(voter, SILENCE_MAX).compareTo(SILENCE_MAX) < 0;
    return voters.stream().allMatch(ids -> 2 * ids.stream().filter(heard).count() > ids.size());
  }

  Optional<Replica> replica(String group) {
    return replicas.stream().filter(replica -> replica.group.equals(group)).findFirst();
  }

  /** The log of one of its groups. */
  LogTail log(String group) {
    return replica(group).orElseThrow().log;
  }

  LogPeer peer() {
    return new LogPeer(self.raftPeer(), self.host(), self.raftPort());
  }
}
