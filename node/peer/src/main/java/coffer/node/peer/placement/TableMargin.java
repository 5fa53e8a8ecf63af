package coffer.node.peer.placement;

import java.util.Map;
import java.util.Optional;

/**
 * Asks what the blobs of a table survive if only some of its slots have a drive. The planner's
 * preview and the status both use it. Pure.
 *
 * @param code empty for a table of copies
 * @param drives by node, how many of its slots for one blob have a drive
 * @param zones by node
 */
public record TableMargin(
    Optional<Code> code, Map<String, Integer> drives, Map<String, String> zones)
    implements SlotTable.Question<TableMargin.Margins> {

  /**
   * @param writable of the partitions that take new blobs
   * @param unwritable of those without a quorum for shards, whose new blobs become copies; empty if
   *     there are none
   */
  public record Margins(Margin writable, Optional<Margin> unwritable) {
    /** The margin of all partitions. */
    public Margin all() {
      return unwritable.map(writable::and).orElse(writable);
    }
  }

  @Override
  public Margins answer(SlotTable table) {
    var writable = Margin.UNLIMITED;
    var unwritable = Optional.<Margin>empty();
    for (var spread : table.spreads()) {
      var held = spread.within(node -> drives.getOrDefault(node, 0));
      var left = marginOf(held);
      if (code.isEmpty()
          || held.equals(spread.slots())
          || isQuorum(left, marginOf(spread.slots()))) {
        writable = writable.and(left);
      } else {
        unwritable = Optional.of(unwritable.orElse(Margin.UNLIMITED).and(left));
      }
    }
    return new Margins(writable, unwritable);
  }

  private Margin marginOf(Map<String, Integer> held) {
    return Margin.of(held, code.map(Code::data).orElse(1), node -> zones.getOrDefault(node, node));
  }

  private static boolean isQuorum(Margin left, Margin all) {
    return left.pieces() > 0
        && left.nodes() >= Math.min(1, all.nodes())
        && left.zones() >= Math.min(1, all.zones());
  }
}
