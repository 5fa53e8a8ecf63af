package coffer.node.cluster.layout;

import coffer.node.index.record.ScopeLayout;
import coffer.node.peer.SuccessorIds;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.SlotTable;
import coffer.node.planner.Coding;
import coffer.node.planner.Topology;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The passing of a node's slots to the node that has adopted its drives. Pure. */
final class Succession {
  private Succession() {}

  /** By the id of each node of the layout that is no longer among these, that of its successor. */
  static Map<String, String> heirs(Layout layout, Collection<String> nodeIds) {
    var placed = Planning.placed(layout);
    var heirs = new HashMap<String, String>();
    for (var gone : placed) {
      if (!nodeIds.contains(gone)) {
        nodeIds.stream()
            .filter(id -> SuccessorIds.related(gone, id) && !placed.contains(id))
            .findFirst()
            .ifPresent(heir -> heirs.put(gone, heir));
      }
    }
    return heirs;
  }

  /** The layouts with each successor in its predecessor's slots; the same if there is none. */
  static ScopeLayout apply(ScopeLayout stored, Topology topology, Coding coding) {
    var ids = topology.nodes().stream().map(Topology.Node::id).collect(Collectors.toSet());
    long version = stored.current().version() + 1;
    var current = inherited(stored.current(), ids, version).orElse(stored.current());
    var before = stored.beforeOut().flatMap(old -> inherited(old, ids, version));
    return before
        .filter(old -> hasShrunk(old, current, coding))
        .map(old -> new ScopeLayout(old, Optional.empty()))
        .orElseGet(() -> new ScopeLayout(current, before.or(stored::beforeOut)));
  }

  /**
   * Whether the code changed only for lack of nodes. The adopted shards have no slots in the new
   * one.
   */
  private static boolean hasShrunk(Layout before, Layout current, Coding coding) {
    boolean wanted =
        switch (coding) {
          case Coding.Off _ -> false;
          case Coding.Fixed(var code) -> before.code().equals(Optional.of(code));
          case Coding.Automatic _ -> before.code().isPresent();
        };
    return wanted
        && !before.code().equals(current.code())
        && Planning.placed(before).size() > Planning.placed(current).size();
  }

  private static Optional<Layout> inherited(Layout layout, Set<String> nodeIds, long version) {
    var heirs = heirs(layout, nodeIds);
    return heirs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Layout(
                version,
                renamed(layout.copies(), heirs),
                layout
                    .shards()
                    .map(its -> new Layout.Shards(its.code(), renamed(its.table(), heirs)))));
  }

  private static SlotTable renamed(SlotTable table, Map<String, String> heirs) {
    return SlotTable.of(
        table.width(),
        (partition, slot) -> {
          var node = table.node(partition, slot);
          return heirs.getOrDefault(node, node);
        });
  }
}
