package coffer.node.planner;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.SlotTable;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes the next layout of a scope. The same input always gives the same layout.
 *
 * <p>In order of precedence: every blob survives one zone, or with a single zone one node; a node
 * has a working drive for each of its slots; a partition is spread as widely as the space allows;
 * nodes have slots by capacity; and as few slots as possible move.
 */
public final class Planner {
  private Planner() {}

  /** Returns the current layout if nothing needs to change, and otherwise its next version. */
  public static Layout plan(Optional<Layout> current, Topology topology, Coding coding) {
    return plan(current, topology, coding, Map.of());
  }

  /**
   * Also gives nodes that were out the slots whose pieces they still hold.
   *
   * @param returning for each node that has just come back, the last layout before it was out
   */
  public static Layout plan(
      Optional<Layout> current, Topology topology, Coding coding, Map<String, Layout> returning) {
    var domains = new Domains(topology);
    long version = current.map(Layout::version).orElse(0L) + 1;
    var code = Codes.choose(domains, coding, current.flatMap(Layout::code));
    var copies =
        Tables.plan(
            domains,
            Shape.ofCopies(domains, code),
            start(current, returning, layout -> Optional.of(layout.copies())),
            version);
    var shards =
        code.map(
            chosen -> {
              var start = start(current, returning, layout -> table(layout, chosen));
              var shape = Shape.ofShards(domains, chosen);
              return new Layout.Shards(chosen, Tables.plan(domains, shape, start, -version));
            });
    return current
        .filter(layout -> layout.copies().equals(copies) && layout.shards().equals(shards))
        .orElseGet(() -> new Layout(version, copies, shards));
  }

  /** Why a topology cannot have a code, as a clause for a message; empty if it can. */
  public static Optional<String> refusal(Code code, Topology topology) {
    return Codes.refusal(new Domains(topology), code);
  }

  private static Optional<SlotTable> table(Layout layout, Code code) {
    return layout.shards().filter(shards -> shards.code().equals(code)).map(Layout.Shards::table);
  }

  /** The table to change: the current one, with the returning nodes in their old slots. */
  private static Optional<SlotTable> start(
      Optional<Layout> current,
      Map<String, Layout> returning,
      Function<Layout, Optional<SlotTable>> tableOf) {
    var start = current.flatMap(tableOf);
    for (var node : new TreeMap<>(returning).entrySet()) {
      var old = tableOf.apply(node.getValue());
      start = start.map(table -> old.map(it -> restored(table, it, node.getKey())).orElse(table));
    }
    return start;
  }

  private static SlotTable restored(SlotTable table, SlotTable old, String nodeId) {
    return SlotTable.of(
        table.width(),
        (partition, slot) ->
            slot < old.width() && old.node(partition, slot).equals(nodeId)
                ? nodeId
                : table.node(partition, slot));
  }
}
