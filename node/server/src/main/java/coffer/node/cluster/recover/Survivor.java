package coffer.node.cluster.recover;

import coffer.node.index.log.LogPeer;
import coffer.node.index.log.LogTail;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a running node holds, as it reports it in JSON.
 *
 * @param members the nodes of the cluster, by its own rows
 * @param fenced see {@link Fence}
 * @param chosen the groups on chosen nodes that take buckets, by its own rows
 */
record Survivor(
    Member self,
    List<Member> members,
    List<Replica> replicas,
    Set<String> fenced,
    List<Chosen> chosen) {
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

  /**
   * A group of general purpose buckets that only chosen nodes hold.
   *
   * @param seats by the ids of the nodes
   */
  record Chosen(String group, Map<String, Phase> seats) {
    static Chosen of(ChosenGroup group) {
      var seats = new TreeMap<String, Phase>();
      group.seats().forEach((node, seat) -> seats.put(node, seat.phase()));
      return new Chosen(group.name(), seats);
    }

    /** The ids of the nodes whose replicas the group counts on. */
    Set<String> holders() {
      return seats.entrySet().stream()
          .filter(seat -> seat.getValue().runs())
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }

    /** Whether the node will delete its replica when it restarts. */
    boolean isClosingOn(Survivor node) {
      return seats.get(node.self.nodeId()) == Phase.CLOSING;
    }

    /** Whether the node's replica has ever caught up. One that is filling may lack nearly all. */
    boolean survivesOn(Survivor node) {
      return !isClosingOn(node)
          && node.replica(group).filter(replica -> replica.log.last().index() > 0).isPresent()
          && (seats.get(node.self.nodeId()) == Phase.HOLDING || node.votesIn(group));
    }
  }

  Survivor(Member self, List<Member> members, List<Replica> replicas, Set<String> fenced) {
    this(self, members, replicas, fenced, List.of());
  }

  Survivor {
    chosen = List.copyOf(chosen);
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

  /** Whether its log of one of its groups lists it as a voter. */
  boolean votesIn(String group) {
    return log(group).voters().stream().anyMatch(ids -> ids.contains(self.raftPeer()));
  }

  LogPeer peer() {
    return new LogPeer(self.raftPeer(), self.host(), self.raftPort());
  }
}
