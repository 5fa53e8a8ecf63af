package coffer.node.cluster.layout;

import coffer.node.index.record.NodeCapacity;
import coffer.node.index.record.ScopeLayout;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Coding;
import coffer.node.planner.Planner;
import coffer.node.planner.Topology;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The layouts of all scopes that follow from the members and a basis. Pure.
 *
 * @param codedFromBirth whether the store has layouts and codes without being asked
 */
record Planning(boolean codedFromBirth, boolean standalone) {
  /** Up to so much data, a better code is worth rewriting all of it. */
  private static final long YOUNG_BYTES_MAX = 1L << 30;

  /** The coding in force; empty while blobs are placed by their hash. */
  Optional<Coding> coding(StoredLayouts stored) {
    if (stored.basis().coding().isPresent()) {
      return stored.basis().coding();
    }
    if (codedFromBirth) {
      return Optional.of(Coding.AUTOMATIC);
    }
    return standalone || !stored.scopes().isEmpty() ? Optional.of(Coding.OFF) : Optional.empty();
  }

  /** Whether this is a standalone node that has only ever had one drive. */
  boolean isPlain(List<Member> members, StoredLayouts stored) {
    return standalone
        && members.size() == 1
        && stored.scopes().isEmpty()
        && stored.basis().capacities().values().stream().allMatch(node -> node.drives() == 1);
  }

  /**
   * @param stored the layouts so far, with the basis to plan from
   * @param awaited see {@link Observations#awaited}
   * @param answers the present capacities of the nodes that answer
   */
  StoredLayouts next(
      List<Member> members,
      StoredLayouts stored,
      Set<String> awaited,
      Map<String, NodeCapacity> answers) {
    var coding = coding(stored);
    if (coding.isEmpty() || isPlain(members, stored)) {
      return stored;
    }
    var layouts = new HashMap<Scope, ScopeLayout>();
    for (var scope : Topologies.scopes(members)) {
      var nodes = scope.among(members);
      var measured = Topologies.of(scope, members, stored.basis());
      var present =
          stored
              .of(scope)
              .map(
                  its -> measured.map(now -> Succession.apply(its, now, coding.get())).orElse(its));
      measured
          .filter(_ -> !waits(nodes, present, awaited))
          .map(topology -> plan(present, topology, coding.get(), usedBytes(nodes, answers)))
          .or(() -> present)
          .ifPresent(layout -> layouts.put(scope, layout));
    }
    return new StoredLayouts(stored.basis(), layouts);
  }

  /**
   * A node that replaces another is a member before it can be planned for. A layout without either
   * would move data twice, and might change the code.
   */
  private static boolean waits(
      List<Member> nodes, Optional<ScopeLayout> present, Set<String> awaited) {
    var ids = nodes.stream().map(Member::nodeId).collect(Collectors.toSet());
    return !Collections.disjoint(ids, awaited)
        && present.filter(layout -> ids.containsAll(placed(layout.current()))).isEmpty();
  }

  /** The bytes on the nodes; the greatest number unless all who hold any can tell. */
  private static long usedBytes(List<Member> nodes, Map<String, NodeCapacity> answers) {
    long used = 0;
    for (var node : nodes) {
      var capacity = answers.get(node.nodeId());
      if (capacity != null && capacity.workingDrives() == capacity.drives()) {
        used += capacity.usedBytes();
      } else if (node.state() != Member.State.JOINING) {
        return Long.MAX_VALUE;
      }
    }
    return used;
  }

  private static ScopeLayout plan(
      Optional<ScopeLayout> present, Topology topology, Coding coding, long usedBytes) {
    if (present.isEmpty()) {
      return new ScopeLayout(Planner.plan(Optional.empty(), topology, coding), Optional.empty());
    }
    var current = present.get().current();

    var next =
        Planner.plan(Optional.of(current), topology, coding, returning(present.get(), topology));
    if (usedBytes <= YOUNG_BYTES_MAX && !next.equals(current)) {
      // While a cluster forms, its first nodes must leave no trace in the result.
      var fresh = Planner.plan(Optional.empty(), topology, coding);
      if (usedBytes == 0 || !fresh.code().equals(next.code())) {
        boolean same =
            fresh.copies().equals(current.copies()) && fresh.shards().equals(current.shards());
        next = same ? current : new Layout(next.version(), fresh.copies(), fresh.shards());
      }
    }
    return new ScopeLayout(next, remembered(present.get(), next, topology));
  }

  /**
   * The layout whose pieces are on nodes that are out, or on the drives of nodes that were removed
   * with their slots. Those may have successors, until other nodes take their place.
   */
  private static Optional<Layout> remembered(ScopeLayout present, Layout next, Topology topology) {
    var current = present.current();
    Predicate<Layout> hasLost =
        layout -> placed(layout).stream().anyMatch(id -> topology.node(id).isEmpty());
    var out =
        topology.nodes().stream()
            .filter(node -> node.state() == Topology.State.OUT)
            .map(Topology.Node::id)
            .toList();
    if (!next.equals(current) && !Collections.disjoint(out, placed(current))) {
      return present.beforeOut().filter(hasLost.negate()).or(() -> Optional.of(current));
    }
    var before = present.beforeOut().or(() -> Optional.of(current).filter(hasLost));
    return out.isEmpty()
        ? before.filter(hasLost).filter(old -> placed(old).size() > placed(next).size())
        : before;
  }

  /** The nodes that are in again, each with the layout whose pieces it still holds. */
  private static Map<String, Layout> returning(ScopeLayout stored, Topology topology) {
    var returning = new HashMap<String, Layout>();
    stored.beforeOut().ifPresent(before -> placed(before).forEach(id -> returning.put(id, before)));
    returning.keySet().removeAll(placed(stored.current()));
    returning
        .keySet()
        .removeIf(
            id ->
                topology.node(id).filter(node -> node.state() == Topology.State.SERVING).isEmpty());
    return returning;
  }

  /** The ids of the nodes that have a slot. */
  static Set<String> placed(Layout layout) {
    var ids = new TreeSet<>(layout.copies().nodes());
    layout.shards().ifPresent(shards -> ids.addAll(shards.table().nodes()));
    return ids;
  }
}
