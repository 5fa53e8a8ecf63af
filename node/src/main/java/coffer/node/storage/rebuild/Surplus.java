package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Set;

/** The rule by which a node deletes a piece that it should not hold. Pure. */
public final class Surplus {

  private Surplus() {}

  /**
   * Whether the piece may be deleted.
   *
   * @param slots the blob's; none if its scope has no node
   * @param confirmed the slots whose nodes have confirmed their piece, shards with equal sums
   * @param stock what all nodes hold of the blob; matters only if the piece {@link #hasArrived}
   */
  public static boolean mayGo(PieceId piece, List<Slot> slots, Set<Slot> confirmed, Stock stock) {
    // While shards swap places, a node may have more than its part, and this one must stay.
    return isReplaced(slots, confirmed)
        || (hasArrived(piece, confirmed)
            && piece instanceof PieceId.Shard shard
            && stock.shards(shard.code()).stream().allMatch(one -> hasArrived(one, confirmed)));
  }

  /** Whether the blob is all that it should be. */
  public static boolean isReplaced(List<Slot> slots, Set<Slot> confirmed) {
    return !slots.isEmpty() && confirmed.containsAll(slots);
  }

  /** Whether it is a shard, and in its slot. A copy has several slots, and never counts so. */
  public static boolean hasArrived(PieceId piece, Set<Slot> confirmed) {
    return piece instanceof PieceId.Shard
        && confirmed.stream().anyMatch(slot -> slot.piece().equals(piece));
  }
}
