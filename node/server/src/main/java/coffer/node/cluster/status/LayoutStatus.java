package coffer.node.cluster.status;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.runtime.Count;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The layouts of a store as one node knows them; part of its {@link ClusterStatus}.
 *
 * @param coding {@code auto}, {@code off} or a code, as chosen; null while blobs are placed by hash
 * @param scopes the region first; none on a standalone node with one drive
 * @param absent the nodes that are out, and those that would be if something did not prevent it
 * @param behind ids of the nodes that have joined or gone since the layouts were planned
 */
public record LayoutStatus(
    @Nullable String coding,
    List<Placed> scopes,
    List<Absent> absent,
    List<Maintenance> maintenance,
    List<String> behind) {

  /**
   * The layout of a scope.
   *
   * @param code null if all blobs are kept as copies
   * @param nodes ids of those that have slots
   */
  public record Placed(
      String scope, long version, @Nullable String code, int copies, List<String> nodes) {
    /** For example {@code code 4+2, 3 copies of small blobs}. */
    public String redundancy() {
      var text = Count.of(copies, "copy", "copies");
      return code == null ? text : "code " + code + ", " + text + " of small blobs";
    }
  }

  /**
   * @param out whether its data is rebuilt on the others
   * @param reason a clause
   */
  public record Absent(String node, boolean out, String reason) {}

  /**
   * @param node its id; null for all nodes
   * @param until in ms since 1970
   */
  public record Maintenance(@Nullable String node, long until) {}

  /** That of a store without layouts. */
  public static final LayoutStatus NONE =
      new LayoutStatus(null, List.of(), List.of(), List.of(), List.of());

  public LayoutStatus {
    scopes = List.copyOf(scopes);
    absent = List.copyOf(absent);
    maintenance = List.copyOf(maintenance);
    behind = List.copyOf(behind);
  }

  /** Whether a node has a slot in any layout. */
  public boolean places(String nodeId) {
    return places(nodeId, _ -> true);
  }

  /** The same for the layouts of the scopes whose ids match. */
  public boolean places(String nodeId, Predicate<String> among) {
    return scopes.stream()
        .anyMatch(scope -> among.test(scope.scope()) && scope.nodes().contains(nodeId));
  }

  Stream<HealthCondition> conditions(ClusterMap map) {
    UnaryOperator<String> name = id -> map.member(id).map(Member::label).orElse(id);
    var out =
        absent.stream().filter(Absent::out).map(node -> name.apply(node.node())).sorted().toList();
    var kept =
        absent.stream()
            .filter(node -> !node.out())
            .map(node -> name.apply(node.node()) + " (" + node.reason() + ")")
            .sorted()
            .toList();
    var maintained =
        maintenance.stream()
            .map(
                one ->
                    (one.node() == null ? "all nodes" : name.apply(one.node()))
                        + " until "
                        + Instant.ofEpochMilli(one.until()))
            .sorted()
            .toList();
    return Stream.of(
            ConditionKind.LAYOUT_BEHIND.naming(
                behind.stream().map(name).sorted().toList(),
                "The layout does not reflect yet that these nodes have joined or gone: %s."),
            ConditionKind.NODES_OUT.naming(out, "The data of %s is rebuilt on the other nodes."),
            ConditionKind.REBUILD_HELD_BACK.naming(
                kept, "The data of %s is not rebuilt on the other nodes."),
            ConditionKind.NODES_IN_MAINTENANCE.naming(maintained, "Maintenance is on for %s."))
        .flatMap(part -> part);
  }

  /** Lines for the status in a terminal; zones that are like the region have none. */
  String text() {
    var text = new StringBuilder();
    for (var scope : scopes) {
      var region = scopes.getFirst();
      if (scope.equals(region) || !scope.nodes().equals(region.nodes())) {
        text.append(
            "  layout %-20s version %d, %s\n"
                .formatted(scope.scope(), scope.version(), scope.redundancy()));
      }
    }
    return text.toString();
  }
}
