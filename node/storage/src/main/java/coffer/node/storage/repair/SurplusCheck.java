package coffer.node.storage.repair;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The last check before surplus pieces are deleted. It counts what would be left, and shares no
 * code with the rule that chose the pieces, so that one bug cannot pass both.
 */
final class SurplusCheck {
  private SurplusCheck() {}

  /**
   * Returns why the deletion of one piece would be unsafe, if it would.
   *
   * @param deleted the piece and this node
   * @param withdrawn whether this node has stopped confirming the piece to others
   * @param slots the places in which the layout wants the blob's pieces
   */
  static Optional<String> objection(
      Slot deleted, boolean withdrawn, List<Slot> slots, Set<Slot> confirmed) {
    if (!withdrawn) {
      return Optional.of("this node still confirms it to others");
    }
    if (slots.contains(deleted)) {
      return Optional.of("the layout wants it on this node");
    }
    var left =
        slots.stream()
            .filter(confirmed::contains)
            .map(Slot::piece)
            .filter(piece -> piece.blobId().equals(deleted.piece().blobId()))
            .toList();
    int empty = slots.size() - left.size();
    boolean replaced = !left.isEmpty() && empty == 0;
    boolean moved =
        deleted.piece() instanceof PieceId.Shard shard
            && empty == 1
            && left.contains(shard)
            && Set.copyOf(left).size() - shard.code().data() >= 2;
    return replaced || moved
        ? Optional.empty()
        : Optional.of(
            "only %d of its blob's %d slots are confirmed".formatted(left.size(), slots.size()));
  }
}
