package coffer.node.peer;

import java.util.Set;

/**
 * The ids of the cluster's members as of one applied entry of the region's log.
 *
 * @param enforced whether the cluster had the feature level at which all nodes exchange rosters.
 *     Below it, a node cannot tell a removed peer from one that joined while it was down.
 */
public record Roster(long term, long index, Set<String> nodeIds, boolean enforced) {
  public Roster {
    nodeIds = Set.copyOf(nodeIds);
  }

  public boolean lists(String nodeId) {
    return nodeIds.contains(nodeId);
  }

  /** The term comes first, because a recovery may continue a shorter log in a much later term. */
  boolean isNewerThan(Roster other) {
    return term != other.term ? term > other.term : index > other.index;
  }
}
