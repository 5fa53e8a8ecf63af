package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.List;

/**
 * A piece of a blob, and the node that should hold it.
 *
 * @param nodeId may be that of a node that has just been removed; then nobody holds the slot
 */
public record Slot(PieceId piece, String nodeId) {
  /** Whether the node has one of the slots. */
  public static boolean isAnyOn(List<Slot> slots, Member node) {
    return slots.stream().anyMatch(slot -> slot.nodeId().equals(node.nodeId()));
  }
}
