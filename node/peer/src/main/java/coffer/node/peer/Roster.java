package coffer.node.peer;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Set;

/** The ids of the cluster's members as of one applied entry of the region's log. */
public record Roster(long term, long index, Set<String> nodeIds) {
  public Roster {
    nodeIds = Set.copyOf(nodeIds);
  }

  /** Release 0.5.0 ignores a roster that is sent without this. */
  @JsonProperty
  boolean enforced() {
    return true;
  }

  public boolean lists(String nodeId) {
    return nodeIds.contains(nodeId);
  }

  /** The term comes first, because a recovery may continue a shorter log in a much later term. */
  boolean isNewerThan(Roster other) {
    return term != other.term ? term > other.term : index > other.index;
  }
}
