package coffer.node.cluster.status;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.SlotTable;
import java.util.Map;
import java.util.Optional;

/**
 * Asks what the blobs of a table survive if only some slots can be used. The answer takes a walk
 * over all partitions, and changes only with these arguments. Pure.
 *
 * @param code empty for a table of copies
 * @param drives by node, how many of its slots for one blob have a drive
 * @param zones by node
 */
record SlotsInReach(Optional<Code> code, Map<String, Integer> drives, Map<String, String> zones)
    implements SlotTable.Question<SlotsInReach.Result> {

  /**
   * @param margin of the partitions that can be written
   * @param allWritable whether those are all. Without a quorum for shards, new blobs become copies
   */
  record Result(Margin margin, boolean allWritable) {}

  @Override
  public Result answer(SlotTable table) {
    var margin = Margin.UNLIMITED;
    boolean allWritable = true;
    for (var spread : table.spreads()) {
      var held = spread.within(node -> drives.getOrDefault(node, 0));
      var left = marginOf(held);
      if (code.isEmpty()
          || held.equals(spread.slots())
          || isQuorum(left, marginOf(spread.slots()))) {
        margin = margin.and(left);
      } else {
        allWritable = false;
      }
    }
    return new Result(margin, allWritable);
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
