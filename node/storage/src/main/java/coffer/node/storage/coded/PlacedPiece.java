package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Slot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A piece on a node. */
record PlacedPiece(Member node, PieceId piece) {

  /** Empty if the slot's node is no member any more. */
  static Optional<PlacedPiece> of(ClusterMap map, Slot slot) {
    return map.member(slot.nodeId()).map(node -> new PlacedPiece(node, slot.piece()));
  }

  boolean isOn(Member other) {
    return Placement.same(node, other);
  }

  /** By the node's id, since its address and state may change during a download. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PlacedPiece that && isOn(that.node) && piece.equals(that.piece);
  }

  @Override
  public int hashCode() {
    return 31 * node.nodeId().hashCode() + piece.hashCode();
  }
}
