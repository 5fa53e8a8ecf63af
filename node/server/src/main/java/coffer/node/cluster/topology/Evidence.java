package coffer.node.cluster.topology;

import coffer.node.peer.Member;
import java.util.Set;

/**
 * What the leader of a group knows of its replicas, by their Raft peer ids.
 *
 * @param voters the present ones
 * @param silent those that have not answered for long
 * @param unheard those that do not answer right now
 */
record Evidence(String leader, Set<String> voters, Set<String> silent, Set<String> unheard) {
  /** For a new group whose nodes all run. */
  static final Evidence NONE = new Evidence("", Set.of(), Set.of(), Set.of());

  boolean votes(Member member) {
    return voters.contains(member.raftPeer());
  }

  boolean answers(String peer) {
    return !silent.contains(peer) && !unheard.contains(peer);
  }

  /** A voter is given time to return, but a node must answer to become one. */
  boolean isAway(Member member) {
    return votes(member) ? silent.contains(member.raftPeer()) : !answers(member.raftPeer());
  }

  /** The preference among otherwise equal nodes; lowest first. */
  int rank(Member member) {
    if (member.raftPeer().equals(leader)) {
      return 0;
    }
    if (!votes(member)) {
      return 3;
    }
    return answers(member.raftPeer()) ? 1 : 2;
  }
}
