package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Set;

/** The rule by which a node deletes a piece that it should not hold. Pure. */
public final class Surplus {

  /** What a blob must still have to spare if a shard goes while a slot is empty. */
  private static final int SPARE_MIN = 2;

  private Surplus() {}

  /**
   * Whether the piece may be deleted: when the blob is all that it should be. So that one failed
   * drive does not keep a move from making room, a shard may also go once it has arrived and a
   * single slot is empty, which an acknowledged write may leave, too.
   *
   * @param slots the blob's; none if its scope has no node
   * @param confirmed the slots whose nodes have confirmed their piece, shards with equal sums
   * @param stock what all nodes hold of the blob; matters only if the piece {@link #hasArrived}
   */
  public static boolean mayGo(PieceId piece, List<Slot> slots, Set<Slot> confirmed, Stock stock) {
    if (!slots.containsAll(confirmed)) {
      throw new IllegalArgumentException("a piece outside its slot cannot stand in for another");
    }
    if (isReplaced(slots, confirmed)) {
      return true;
    }
    // While a shard is elsewhere, its node may have more than its part, and take too many along.
    return piece instanceof PieceId.Shard(var _, var code, var _)
        && hasArrived(piece, confirmed)
        && confirmed.size() >= Math.max(code.width() - 1, code.data() + SPARE_MIN)
        && stock.shards(code).stream().allMatch(shard -> hasArrived(shard, confirmed));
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
