package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A piece on a node. */
public record PlacedPiece(Member node, PieceId piece) {

  /** Empty if the slot's node is no member any more. */
  public static Optional<PlacedPiece> of(ClusterMap map, Slot slot) {
    return map.member(slot.nodeId()).map(node -> new PlacedPiece(node, slot.piece()));
  }

  /** The next copy on a node, after the pieces that the blob has so far. */
  public static PlacedPiece nextCopy(String blobId, Member node, List<PlacedPiece> earlier) {
    int number = 0;
    for (var piece : earlier) {
      number += piece.isOn(node) ? 1 : 0;
    }
    return new PlacedPiece(node, new PieceId.Copy(blobId, number));
  }

  public boolean isOn(Member other) {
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
