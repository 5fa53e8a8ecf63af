package coffer.simulation.limit;

import coffer.node.index.decision.Decision;
import coffer.node.index.row.RowChanges;
import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Before;
import coffer.simulation.jvm.Internals;
import java.util.Map;
import java.util.Set;

/** Reports each {@link Period} that ends, by what the node does then. */
public final class PeriodPatches {
  private static final String NODE = "coffer.node.";

  /** The ends that show only in the log, by a part of their messages. */
  private static final Map<String, Period> LOGGED =
      Map.of(
          "its writer has stopped", Period.UNFINISHED_PIECE,
          "any more: it does not respond", Period.KEPT_CHECKPOINT);

  private PeriodPatches() {}

  private static void noteIf(boolean ended, Period period) {
    if (ended) {
      NodeLimits.reached(period.label());
    }
  }

  public static void watchLog(String message) {
    LOGGED.forEach((part, period) -> noteIf(message.contains(part), period));
  }

  @Before(NODE + "object.lifecycle.PendingBatches#add")
  static void garbageIsDeleted() {
    NodeLimits.reached(Period.GARBAGE_GRACE.label());
  }

  @Before(NODE + "planner.OutPolicy#bySpace")
  static void absentNodeIsJudged() {
    NodeLimits.reached(Period.OUT_AFTER.label());
  }

  @Before(NODE + "storage.quarantine.Quarantine#requireServed")
  static void quarantinedBlobIsDeleted() {
    NodeLimits.reached(Period.QUARANTINE.label());
  }

  @After(NODE + "index.group.RecentCalls#expired")
  static void callsAreForgotten(RowChanges deletions) {
    noteIf(!deletions.isEmpty(), Period.REMEMBERED_CALL);
  }

  @After(NODE + "index.decision.GarbageDecisions#expired")
  static void completionsAreForgotten(Decision<?> deletions) {
    noteIf(!deletions.changes().isEmpty(), Period.REMEMBERED_COMPLETION);
  }

  @After(NODE + "backup.service.GarbageHold#has")
  static void backupIsGivenUp(boolean holds, Object hold, String job) {
    Map<?, ?> renewed = Internals.get(hold, "renewed");
    noteIf(!holds && renewed.containsKey(job), Period.HOLD_OF_BACKUP);
  }

  @Before(NODE + "object.hold.ReadHolds$Hold#expire")
  static void readIsEnded(Object hold) {
    boolean started = Internals.get(hold, "started");
    NodeLimits.reached((started ? Period.HOLD_OF_READ : Period.UNSTARTED_READ).label());
  }

  @After(NODE + "cluster.layout.Observations#awaited")
  static void newcomerIsGivenUp(Set<?> awaited, Object observations, Object basis) {
    Map<?, ?> seen = Internals.get(observations, "seen");
    Map<?, ?> capacities = Internals.get(basis, "capacities");
    noteIf(
        seen.keySet().stream().anyMatch(id -> !capacities.containsKey(id) && !awaited.contains(id)),
        Period.AWAITED_NEWCOMER);
  }
}
