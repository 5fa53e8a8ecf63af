package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.runtime.pace.PaceLimits;
import coffer.stage.Reason;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operations on the rates of repair and scrub. */
public record PaceRoutes(Function<Question.Pace, CompletionStage<NodePace.All>> pace) {
  /** The node that is asked, or all. */
  public record Nodes(boolean all) {}

  /** New limits, as in {@link Question.Pace}. */
  public record Limits(
      @Nullable Long repairFloor,
      @Nullable Long repairCap,
      @Nullable Long scrubFloor,
      @Nullable Long scrubCap,
      @Nullable Long scrubPeriodSeconds,
      boolean reset,
      boolean all) {

    /** Returns the limits that change nothing. */
    public static Limits unchanged(boolean all) {
      return new Limits(null, null, null, null, null, false, all);
    }

    /**
     * Checks the limits against the defaults. What fits those fits any limits, so no node changes
     * unless all can.
     *
     * @throws IllegalArgumentException with a sentence that names the setting
     */
    public void check() {
      var unused = question().applyTo(PaceLimits.USUAL, PaceLimits.USUAL);
    }

    private Question.Pace question() {
      return new Question.Pace(
          repairFloor, repairCap, scrubFloor, scrubCap, scrubPeriodSeconds, reset, all);
    }
  }

  public static final AdminRoute<Nodes, NodePace.All> SHOW =
      AdminRoute.get("pace", "GetPace", Nodes.class, NodePace.All.class);
  public static final AdminRoute<Limits, NodePace.All> SET =
      AdminRoute.post("pace", "SetPace", Limits.class, NodePace.All.class);

  public void addTo(AdminApi api) {
    api.add(SHOW, (asked, _) -> answer(Limits.unchanged(asked.all())));
    api.add(SET, (asked, _) -> answer(asked));
  }

  private NodePace.All answer(Limits limits) {
    try {
      limits.check();
    } catch (IllegalArgumentException invalid) {
      throw AdminException.invalid(Reason.of(invalid));
    }
    return pace.apply(limits.question()).toCompletableFuture().join();
  }
}
