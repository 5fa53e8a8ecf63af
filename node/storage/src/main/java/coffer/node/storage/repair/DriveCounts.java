package coffer.node.storage.repair;

import coffer.node.peer.Member;
import java.util.List;
import java.util.Map;

/**
 * The drives of all nodes at one moment.
 *
 * @param nodes by id, those that have answered
 */
record DriveCounts(Map<String, OfNode> nodes) {

  /**
   * @param writable as {@link LocalBlobs#drives}
   * @param absent as {@link LocalBlobs#drivesAbsent}
   */
  record OfNode(int writable, int absent) {}

  int writable(String nodeId) {
    var node = nodes.get(nodeId);
    return node == null ? 0 : node.writable();
  }

  /** Whether a piece that was not found may yet return, with a drive or with one of these nodes. */
  boolean anyAway(List<Member> among) {
    return among.stream()
        .map(node -> nodes.get(node.nodeId()))
        .anyMatch(node -> node == null || node.absent() > 0);
  }
}
