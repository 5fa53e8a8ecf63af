package coffer.node.cluster.layout;

import coffer.node.cluster.check.LayoutReport;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Placement;
import coffer.node.peer.placement.Scope;
import coffer.node.planner.Coding;
import coffer.node.planner.Movement;
import coffer.node.planner.Outlook;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The report of a store's layouts, with what must move to get there from the stored ones. Pure. */
final class Comparison {
  private final Draft now;
  private final Draft then;
  private final Function<Scope, Optional<StoredBytes>> stored;
  private final Map<String, Double> in = new HashMap<>();
  private final Map<String, Double> out = new HashMap<>();

  private Comparison(Draft now, Draft then, Function<Scope, Optional<StoredBytes>> stored) {
    this.now = now;
    this.then = then;
    this.stored = stored;
  }

  /**
   * @param stored is asked only for scopes whose layout changes
   */
  static LayoutReport of(
      Draft now,
      Draft then,
      Planning planning,
      Function<Scope, Optional<StoredBytes>> stored,
      Instant time) {
    var comparison = new Comparison(now, then, stored);
    var scopes =
        Topologies.scopes(then.members()).stream()
            .flatMap(scope -> comparison.of(scope).stream())
            .toList();
    var coding = planning.coding(then.rows());
    var maintenance =
        LayoutState.maintenance(then.rows().basis(), time).stream()
            .map(
                one ->
                    new LayoutReport.Maintained(
                        one.node() == null ? null : comparison.name(one.node()), one.until()))
            .toList();
    return new LayoutReport(
        null,
        coding.map(Coding::toString).orElse(null),
        !coding.equals(planning.coding(now.rows()))
            || !then.rows().scopes().equals(now.rows().scopes())
            || !then.rows().basis().maintenance().equals(now.rows().basis().maintenance()),
        scopes,
        then.members().stream()
            .map(comparison::of)
            .sorted(Comparator.comparing(LayoutReport.OfNode::name))
            .toList(),
        maintenance);
  }

  private String name(String nodeId) {
    return then.members().stream()
        .filter(node -> node.nodeId().equals(nodeId))
        .map(Member::label)
        .findFirst()
        .orElse(nodeId);
  }

  private Optional<LayoutReport.OfScope> of(Scope scope) {
    return then.layout(scope)
        .flatMap(
            layout ->
                then.topology(scope)
                    .map(topology -> of(scope, layout, Outlook.of(layout, topology))));
  }

  private LayoutReport.OfScope of(Scope scope, Layout layout, Outlook outlook) {
    var moved =
        now.layout(scope).equals(Optional.of(layout))
            ? Optional.of(0L)
            : stored.apply(scope).map(bytes -> move(scope, layout, bytes));
    return new LayoutReport.OfScope(
        LayoutState.placed(scope, layout),
        outlook.usableBytes(),
        outlook.strandedBytes(),
        outlook.rawPerByte(),
        LayoutReport.Survives.of(outlook.survives()),
        moved.orElse(null));
  }

  private long move(Scope scope, Layout next, StoredBytes bytes) {
    var old = now.layout(scope);
    return Math.round(
        move(scope, old, next, bytes.codable())
            + move(scope, old.map(Comparison::ofCopies), ofCopies(next), bytes.copied()));
  }

  private static Layout ofCopies(Layout layout) {
    return new Layout(layout.version(), layout.copies(), Optional.empty());
  }

  /** Adds to the flows of the nodes, and returns what all of them receive. */
  private double move(Scope scope, Optional<Layout> old, Layout next, long bytes) {
    var placing = now.rows().map(now.members()).placing();
    var movement =
        old.map(layout -> Movement.between(layout, next))
            .orElseGet(() -> Movement.fromHash(scope, placing, next));
    double raw =
        bytes
            * old.map(Comparison::rawPerByte)
                .orElseGet(() -> (double) Placement.copiesWanted(scope, placing));
    movement
        .nodes()
        .forEach(
            (id, flow) -> {
              in.merge(id, raw * flow.in(), Double::sum);
              out.merge(id, raw * flow.out(), Double::sum);
            });
    return raw * movement.written();
  }

  private static double rawPerByte(Layout layout) {
    return layout
        .code()
        .map(code -> (double) code.width() / code.data())
        .orElse((double) layout.copies().width());
  }

  private LayoutReport.OfNode of(Member node) {
    var id = node.nodeId();
    var capacity = Optional.ofNullable(then.rows().basis().capacities().get(id));
    return new LayoutReport.OfNode(
        id,
        node.label(),
        state(node),
        capacity.map(NodeCapacity::drives).orElse(0),
        capacity.map(NodeCapacity::workingDrives).orElse(0),
        capacity.map(NodeCapacity::bytes).orElse(0L),
        capacity.map(NodeCapacity::usedBytes).orElse(0L),
        then.layout(new Scope.Region()).map(layout -> share(layout, id)).orElse(0.0),
        Math.round(in.getOrDefault(id, 0.0)),
        Math.round(out.getOrDefault(id, 0.0)));
  }

  private String state(Member node) {
    var answer = then.answers().get(node.nodeId());
    if (node.state() != Member.State.ACTIVE) {
      return node.state().name().toLowerCase(Locale.ROOT);
    }
    if (node.nodeId().startsWith(Draft.NEW)) {
      return "new";
    }
    if (then.rows().basis().out().contains(node.nodeId())) {
      return "out";
    }
    return answer == null ? "down" : answer.full() ? "full" : "up";
  }

  private static double share(Layout layout, String nodeId) {
    var table = layout.shards().map(Layout.Shards::table).orElse(layout.copies());
    int all = Partitions.COUNT * table.width();
    long own =
        IntStream.range(0, all)
            .filter(at -> table.node(at / table.width(), at % table.width()).equals(nodeId))
            .count();
    return (double) own / all;
  }
}
