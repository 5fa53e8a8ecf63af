package coffer.node.peer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The members of the cluster, as of the last change applied on this node. Never blocks, and works
 * without other nodes.
 */
public interface Members {

  /** This node. */
  Member self();

  /**
   * Replaces the description of this node, whose S3 port may be known late.
   *
   * @return whether the cluster already has this description; always true for a constant list
   */
  default boolean describe(Member self) {
    return true;
  }

  /** All nodes, including this one, sorted by id. */
  List<Member> all();

  /** All nodes but this one, sorted by id. */
  default List<Member> others() {
    var self = self().nodeId();
    return all().stream().filter(member -> !member.nodeId().equals(self)).toList();
  }

  default List<Member> ofZone(String zone) {
    return all().stream().filter(member -> member.zone().equals(zone)).toList();
  }

  default Optional<Member> byId(String nodeId) {
    return all().stream().filter(member -> member.nodeId().equals(nodeId)).findFirst();
  }

  default Optional<Member> byRaftPeer(String raftPeer) {
    return all().stream().filter(member -> member.raftPeer().equals(raftPeer)).findFirst();
  }

  /** Orders nodes by the cost of a read: this one, then those of its zone, then the others. */
  default Comparator<Member> nearestFirst() {
    var self = self();
    return Comparator.comparing((Member node) -> !node.nodeId().equals(self.nodeId()))
        .thenComparing(node -> !node.zone().equals(self.zone()));
  }
}
