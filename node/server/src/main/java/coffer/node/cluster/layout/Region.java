package coffer.node.cluster.layout;

import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The region's rows and nodes, as far as layouts need them. Methods block. */
interface Region {
  /** Whether this node leads the region's group. */
  boolean leads();

  /** Whether the member rows have been replicated to this node. */
  boolean knowsMembers();

  /** Makes later answers include all changes before this call; fails without a leader. */
  void catchUp();

  List<Member> members();

  StoredLayouts stored();

  /** The ids of the nodes that count as away. It asks none of them. */
  Set<String> away();

  /** The capacities of the nodes that answer now, by id. */
  Map<String, NodeCapacity> capacities();

  /**
   * What a scope stores; empty if that is unknown.
   *
   * @param answering ids of the nodes that are worth asking
   */
  Optional<StoredBytes> bytes(Scope scope, Set<String> answering);

  /** Replaces the rows; false if they or the members are no longer as given. */
  boolean store(List<Member> members, StoredLayouts from, StoredLayouts to);
}
