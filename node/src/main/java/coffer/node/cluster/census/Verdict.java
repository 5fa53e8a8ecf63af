package coffer.node.cluster.census;

import coffer.node.cluster.census.Holding.State;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a scope's blobs, from their sound pieces. Each {@link Form} is judged alone: a copy
 * and a shard may share a drive, so they do not add up. Pure.
 */
public final class Verdict {
  private final ClusterMap map;
  private final Scope scope;
  private final int copiesMin;
  private final Map<String, String> zones;

  Verdict(ClusterMap map, Scope scope) {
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
    var forms =
        Form.of(
            sound.stream().sorted(Comparator.comparing(slot -> !slots.contains(slot))).toList());
    int spare = forms.stream().mapToInt(Form::spare).max().orElse(-1);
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
    var planned = Stream.of(slots, copies).flatMap(all -> Form.of(all).stream()).toList();
    return full.stream().anyMatch(form -> isSpreadLike(form, planned))
        ? State.MOVING
        : State.MISPLACED;
  }

  /** Whether it survives as many nodes and zones as the weakest of the planned forms. */
  private boolean isSpreadLike(Form form, List<Form> planned) {
    return Stream.<UnaryOperator<String>>of(node -> node, node -> zones.getOrDefault(node, node))
        .allMatch(
            domain -> {
              int survived = form.survives(domain);
              return planned.stream().anyMatch(plan -> survived >= plan.survives(domain));
            });
  }
}
