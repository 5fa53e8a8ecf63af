package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.admin.AdminRoute;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.layout.LayoutRequest;
import coffer.node.cluster.layout.LayoutRequest.Change;
import coffer.node.cluster.layout.LayoutRequest.Maintenance;
import coffer.node.cluster.layout.LayoutRequest.NewNode;
import coffer.node.planner.Coding;
import coffer.node.runtime.Count;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operations on layouts and maintenance, which any node carries out for the whole store.
 *
 * @param layouts blocks
 */
public record LayoutRoutes(Function<LayoutRequest, LayoutReport> layouts) {
  /**
   * A change to preview.
   *
   * @param code {@code auto}, {@code off} or a code; null leaves it as it is
   * @param without nodes to plan without
   */
  public record Plan(@Nullable String code, List<String> without, List<NewNode> added) {
    public Plan {
      requireCode(code);
      if (added.size() > Change.ADDED_MAX) {
        throw new IllegalArgumentException(
            "a plan can add at most " + Count.of(Change.ADDED_MAX, "node"));
      }
      if (!added.stream().allMatch(NewNode::isValid)) {
        throw new IllegalArgumentException(
            "a node to add needs the name of a zone, 1 to 1,000 drives, and 1 byte to 4096 TiB");
      }
    }
  }

  /** A change to store; the code is as in a {@link Plan}. */
  public record Apply(@Nullable String code) {
    public Apply {
      requireCode(code);
    }
  }

  /**
   * Maintenance of one node or all.
   *
   * @param seconds from now on; null for four hours
   */
  public record Start(@Nullable String node, boolean all, @Nullable Long seconds) {
    public Start {
      requireOneOrAll(node, all);
      if (seconds != null && (seconds < 1 || seconds > Maintenance.LONGEST.toSeconds())) {
        throw new IllegalArgumentException("maintenance lasts from 1 second to 7 days");
      }
    }
  }

  /** The end of maintenance, for one node or all. */
  public record End(@Nullable String node, boolean all) {
    public End {
      requireOneOrAll(node, all);
    }
  }

  public static final AdminRoute<AdminRoute.None, LayoutReport> SHOW =
      AdminRoute.get("layout", "GetLayout", AdminRoute.None.class, LayoutReport.class);
  public static final AdminRoute<Plan, LayoutReport> PLAN =
      AdminRoute.post("layout/plan", "PlanLayout", Plan.class, LayoutReport.class).readOnly();
  public static final AdminRoute<Apply, LayoutReport> APPLY =
      AdminRoute.post("layout/apply", "ApplyLayout", Apply.class, LayoutReport.class);
  public static final AdminRoute<AdminRoute.None, LayoutReport> MAINTENANCE =
      AdminRoute.get("maintenance", "ListMaintenance", AdminRoute.None.class, LayoutReport.class);
  public static final AdminRoute<Start, LayoutReport> START_MAINTENANCE =
      AdminRoute.post("maintenance/start", "StartMaintenance", Start.class, LayoutReport.class);
  public static final AdminRoute<End, LayoutReport> END_MAINTENANCE =
      AdminRoute.post("maintenance/end", "EndMaintenance", End.class, LayoutReport.class);

  public void addTo(AdminApi api) {
    api.add(SHOW, (_, _) -> answer(new LayoutRequest.Show()));
    api.add(PLAN, this::plan);
    api.add(APPLY, (asked, _) -> answer(new Change(true, asked.code(), List.of(), List.of())));
    api.add(MAINTENANCE, (_, _) -> answer(new LayoutRequest.Show()));
    api.add(
        START_MAINTENANCE,
        (asked, call) ->
            maintain(
                asked.node(),
                Objects.requireNonNullElse(asked.seconds(), Maintenance.USUAL.toSeconds()),
                call));
    api.add(END_MAINTENANCE, (asked, call) -> maintain(asked.node(), 0, call));
  }

  private LayoutReport plan(Plan asked, AdminCall call) {
    var without = asked.without().stream().map(word -> id(word, call)).toList();
    return answer(new Change(false, asked.code(), without, asked.added()));
  }

  private LayoutReport maintain(@Nullable String node, long seconds, AdminCall call) {
    return answer(new Maintenance(node == null ? null : id(node, call), seconds));
  }

  /**
   * Returns a node's id in the status and the layouts. A word for a standalone node stays as it is,
   * since they have a name of their own for it, and so does one for a node that only a plan has.
   */
  static String id(String word, AdminCall call) {
    return call.self().address().isEmpty() || word.matches("(.*/)?new-[0-9]+")
        ? word
        : AdminNode.named(word, call.nodes()).id();
  }

  private LayoutReport answer(LayoutRequest request) {
    var report = layouts.apply(request);
    if (report.refusal() != null) {
      throw AdminException.conflict(report.refusal());
    }
    return report;
  }

  private static void requireCode(@Nullable String code) {
    if (code != null) {
      var unused = Coding.parse(code);
    }
  }

  private static void requireOneOrAll(@Nullable String node, boolean all) {
    if (all == (node != null)) {
      throw new IllegalArgumentException("maintenance needs either node or all");
    }
  }
}
