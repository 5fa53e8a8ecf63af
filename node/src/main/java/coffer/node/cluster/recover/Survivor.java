package coffer.node.cluster.recover;

import coffer.node.index.log.LogPeer;
import coffer.node.index.log.LogTail;
import coffer.node.peer.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a running node holds, as it reports it in JSON.
 *
 * @param members the nodes of the cluster, by its own rows
 * @param fenced see {@link Fence}
 */
record Survivor(Member self, List<Member> members, List<Replica> replicas, Set<String> fenced) {
  /** Its replica of a group. */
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
