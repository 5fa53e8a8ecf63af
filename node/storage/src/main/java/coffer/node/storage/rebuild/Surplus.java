package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import java.util.List;
import java.util.Set;

/** The rule by which a node deletes a piece that it should not hold. Pure. */
public final class Surplus {

  /**
   * The number of confirmed shards beyond k that a blob needs before a surplus shard is deleted
   * while a slot is empty.
   */
  private static final int SPARE_MIN = 2;

  private Surplus() {}

  /**
   * Whether a surplus piece may be deleted. It may if every slot of its blob is confirmed. A shard
   * may also be deleted while one slot is empty, if the same shard is confirmed in its own slot and
   * the blob still has two shards to spare. Otherwise one failed drive would keep a move from
   * freeing space. An acknowledged write may leave a slot empty too.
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
    // A node with a misplaced shard may hold more shards than planned, so its failure could lose
    // the blob. Every shard of this code that exists must therefore be confirmed in its slot.
    return piece instanceof PieceId.Shard(var _, var code, var _)
        && hasArrived(piece, confirmed)
        && confirmed.size() >= Math.max(code.width() - 1, code.data() + SPARE_MIN)
        && stock.shards(code).stream().allMatch(shard -> hasArrived(shard, confirmed));
  }

  /** Whether the blob has slots, and the piece of each is confirmed. */
  public static boolean isReplaced(List<Slot> slots, Set<Slot> confirmed) {
    return !slots.isEmpty() && confirmed.containsAll(slots);
  }

  /**
   * Whether the piece is a shard that is confirmed in its own slot. This is never true of a copy,
   * which has several slots.
   */
  public static boolean hasArrived(PieceId piece, Set<Slot> confirmed) {
    return piece instanceof PieceId.Shard
        && confirmed.stream().anyMatch(slot -> slot.piece().equals(piece));
  }
}
