package coffer.node.cluster.census;

import coffer.node.cluster.census.Holding.State;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Margin;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.rebuild.PieceSet;
import coffer.node.storage.rebuild.Stock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a scope's blobs, from their sound pieces. Each {@link PieceSet} is judged alone: a
 * copy and a shard may share a drive, so they do not add up. Pure.
 */
public final class BlobVerdict {
  private final ClusterMap map;
  private final Scope scope;
  private final int copiesMin;
  private final Map<String, String> zones;

  BlobVerdict(ClusterMap map, Scope scope) {
    this.map = map;
    this.scope = scope;
    copiesMin = Placement.copiesWanted(scope, map.members());
    zones = map.members().stream().collect(Collectors.toMap(Member::nodeId, Member::zone));
  }

  /**
   * Whether blobs that fill their slots have all the copies that the members call for. They do not
   * while a node that is joining or out has left a gap.
   */
  public static boolean hasEnoughSlots(ClusterMap map, Scope scope) {
    return map.copies(scope, Specimens.uncoded(0)).size()
        >= Placement.copiesWanted(scope, map.members());
  }

  /** The ids of the nodes that the scope's layout has slots on; they need not be members. */
  public static Stream<String> nodesWithSlots(ClusterMap map, Scope scope) {
    return map.layout(scope).stream()
        .flatMap(
            layout ->
                Stream.concat(
                    Stream.of(layout.copies()), layout.shards().map(Layout.Shards::table).stream()))
        .flatMap(table -> table.nodes().stream());
  }

  /** Whether the blobs' health depends on a node: it does unless that is out, and has no slot. */
  public static boolean needs(ClusterMap map, Scope scope, Member node) {
    return !map.out().contains(node.nodeId())
        || nodesWithSlots(map, scope).anyMatch(node.nodeId()::equals)
        || Placement.targets(scope, "", map.placing()).stream()
            .anyMatch(target -> Placement.same(target, node));
  }

  /**
   * @param slots those that the blob should fill
   * @param unasked whether a node or drive that may have a piece does not answer
   */
  State of(String blobId, List<Slot> slots, List<Slot> sound, boolean unasked) {
    var forms = forms(slots, sound);
    int spare = forms.stream().mapToInt(PieceSet::spare).max().orElse(-1);
    if (spare < 0) {
      return unasked ? State.UNAVAILABLE : State.LOST;
    }
    if (slots.size() >= copiesMin && sound.containsAll(slots)) {
      return State.WHOLE;
    }
    var copies = map.copies(scope, blobId);
    int copiesWanted = Math.max(copiesMin, copies.size());
    var full =
        forms.stream()
            .filter(
                form -> form.pieces().size() >= form.code().map(Code::width).orElse(copiesWanted))
            .toList();
    if (full.isEmpty()) {
      return spare == 0 ? State.AT_RISK : State.DEGRADED;
    }
    if (sound.containsAll(slots)) {
      return State.WHOLE;
    }
    // The hash has no versions, so that a move cannot be told from a missed write.
    if (map.layout(scope).isEmpty()) {
      return State.MISPLACED;
    }
    var planned = Stream.of(slots, copies).flatMap(all -> new Stock(all).forms().stream()).toList();
    // A complete set of shards may be that of a weaker code, from before the store has grown.
    if (planned.stream().allMatch(plan -> spare < plan.spare())) {
      return State.DEGRADED;
    }
    return full.stream().anyMatch(form -> isSpreadLike(form, planned))
        ? State.MOVING
        : State.MISPLACED;
  }

  /** Whether it survives as many nodes and zones as the weakest of the planned forms. */
  private boolean isSpreadLike(PieceSet form, List<PieceSet> planned) {
    var own = margin(form);
    var plans = planned.stream().map(this::margin).toList();
    return plans.stream().anyMatch(plan -> own.nodes() >= plan.nodes())
        && plans.stream().anyMatch(plan -> own.zones() >= plan.zones());
  }

  /** What a blob survives; one that cannot be read has nothing left to lose. */
  Margin margin(Holding blob) {
    var margin =
        forms(blob.slots(), blob.readable()).stream()
            .filter(form -> form.spare() >= 0)
            .map(this::margin)
            .reduce(Margin::or)
            .orElse(Margin.UNLIMITED);
    return blob.readOnly().isEmpty() ? margin : margin.and(Margin.atMost(0));
  }

  private Margin margin(PieceSet form) {
    return form.margin(node -> zones.getOrDefault(node, node));
  }

  /** Of a shard that several nodes have, the one in its slot counts. */
  private static List<PieceSet> forms(List<Slot> slots, List<Slot> sound) {
    return new Stock(
            sound.stream().sorted(Comparator.comparing(slot -> !slots.contains(slot))).toList())
        .forms();
  }
}
