package coffer.node.planner;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.SlotTable;
import coffer.node.peer.placement.TableMargin;
import coffer.node.peer.placement.Tolerance;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a layout offers once its data has moved. Sizes assume that large blobs make up the bytes.
 *
 * @param usableBytes the bytes of objects that fit until a node is full, or a drive that a node
 *     cannot do without
 * @param strandedBytes the capacity that is left by then
 * @param rawPerByte bytes on drives for each byte of an object
 * @param copies what blobs survive that are kept as copies
 * @param shards what coded blobs survive; empty without a code
 */
public record Outlook(
    long usableBytes,
    long strandedBytes,
    double rawPerByte,
    Tolerance copies,
    Optional<Tolerance> shards) {

  public static Outlook of(Layout layout, Topology topology) {
    int needed = needed(layout);
    var fill = fill(layout, topology);
    return new Outlook(
        Math.round(fill.usable),
        Math.max(0, topology.capacityBytes() - Math.round(fill.usable * fill.load)),
        (double) bulk(layout).width() / needed,
        tolerance(layout.copies(), Optional.empty(), topology),
        layout
            .shards()
            .map(shards -> tolerance(shards.table(), Optional.of(shards.code()), topology)));
  }

  /** Slots without a working drive count as lost already. */
  private static Tolerance tolerance(SlotTable table, Optional<Code> code, Topology topology) {
    var drives =
        topology.nodes().stream()
            .filter(node -> node.state() != Topology.State.OUT)
            .collect(Collectors.toMap(Topology.Node::id, Topology.Node::workingDrives));
    var zones =
        topology.nodes().stream().collect(Collectors.toMap(Topology.Node::id, Topology.Node::zone));
    return new TableMargin(code, drives, zones).answer(table).all().tolerance();
  }

  /** Only {@link #usableBytes()}, which is much cheaper than the whole outlook. */
  public static long usableBytes(Layout layout, Topology topology) {
    return Math.round(fill(layout, topology).usable);
  }

  /** The bytes of objects that fit, and the bytes on drives for each of them. */
  private record Fill(double usable, double load) {}

  private static Fill fill(Layout layout, Topology topology) {
    var loads = loads(layout);
    int needed = needed(layout);
    double usable = Double.POSITIVE_INFINITY;
    double load = 0;
    for (var node : topology.nodes()) {
      var ofNode = loads.get(node.id());
      if (ofNode != null && node.usableDrives() > 0) {
        double slots = Math.min(ofNode * needed, node.workingDrives());
        usable = Math.min(usable, new Capacity(node).slotBytes(slots) * needed);
        load += slots / needed;
      }
    }
    return new Fill(load > 0 ? usable : 0, load);
  }

  /** What all blobs survive. The index has its own need: a majority of its voters. */
  public Tolerance survives() {
    return shards.map(copies::and).orElse(copies);
  }

  /** The table of large blobs. */
  static SlotTable bulk(Layout layout) {
    return layout.shards().map(Layout.Shards::table).orElse(layout.copies());
  }

  /** Number of pieces that give a large blob back. */
  static int needed(Layout layout) {
    return layout.shards().map(shards -> shards.code().data()).orElse(1);
  }

  /** The bytes on each node for each byte of large blobs. */
  static Map<String, Double> loads(Layout layout) {
    return bulk(layout).find(new Loads(needed(layout)));
  }

  private record Loads(int needed) implements SlotTable.Question<Map<String, Double>> {
    @Override
    public Map<String, Double> answer(SlotTable table) {
      var slots = new HashMap<String, Double>();
      for (var spread : table.spreads()) {
        spread
            .slots()
            .forEach(
                (node, count) ->
                    slots.merge(node, (double) count * spread.partitions(), Double::sum));
      }
      slots.replaceAll((_, count) -> count / Partitions.COUNT / needed);
      return Collections.unmodifiableMap(slots);
    }
  }
}
