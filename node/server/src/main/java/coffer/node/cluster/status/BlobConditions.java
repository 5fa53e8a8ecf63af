package coffer.node.cluster.status;

import coffer.node.cluster.census.BlobCensus;
import coffer.node.cluster.census.Holding.State;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.report.ScopeReports;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.runtime.Count;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a store's blobs. Pure. */
record BlobConditions(BlobHealth health, Reports reports) {
  /** The conditions that repair ends by itself. */
  private static final Set<ConditionKind> REPAIRED =
      Set.of(
          ConditionKind.BLOBS_AT_RISK,
          ConditionKind.BLOBS_DEGRADED,
          ConditionKind.BLOBS_MISPLACED,
          ConditionKind.BLOBS_MOVING);

  Stream<HealthCondition> all() {
    return Stream.of(
            about(
                ConditionKind.BLOBS_LOST,
                health.in(State.LOST),
                "no intact copy and too few shards, and cannot be read."),
            about(
                ConditionKind.BLOBS_UNAVAILABLE,
                health.in(State.UNAVAILABLE),
                "no intact copy and too few shards within reach, and cannot be read now."),
            about(
                ConditionKind.BLOBS_ON_READ_ONLY_DRIVES,
                health.sum(BlobCensus::onReadOnlyDrives),
                "too few pieces in service, but can be read with drives that take no writes."),
            about(
                ConditionKind.BLOBS_AT_RISK,
                health.in(State.AT_RISK),
                "no copy or shard to spare: one more failure can cause a loss."),
            about(
                ConditionKind.BLOBS_DEGRADED,
                health.degraded(),
                "too few copies or shards, but can be read."),
            aboutMisplaced(),
            about(
                ConditionKind.BLOBS_MOVING,
                health.in(State.MOVING),
                "yet to be moved or converted, with full redundancy until then."),
            unknown())
        .flatMap(part -> part)
        .map(this::withObstacle);
  }

  /** Replaces the advice to wait for the repair, where that cannot finish. */
  private HealthCondition withObstacle(HealthCondition condition) {
    if (!REPAIRED.contains(ConditionKind.valueOf(condition.name()))) {
      return condition;
    }
    var stuck = health.stuck();
    if (!stuck.isEmpty()) {
      var absent = DriveConditions.outOfService(stuck, reports);
      return condition.advising(
          "Repair cannot finish on %s: %s."
              .formatted(
                  FirstFew.nodes(stuck),
                  absent.isEmpty()
                      ? "too few drives have room. Add drives, or free space"
                      : "too few drives are in service. Bring back or replace "
                          + FirstFew.of(absent)));
    }
    return health.sum(BlobCensus::onSilentNodes) == 0
        ? condition
        : condition.advising(
            "Start or replace the nodes that are down, and stop no others. Their pieces are rebuilt"
                + " elsewhere only once they are out.");
  }

  /** Until a census has found the blobs, each shard that a node lacks may be of another one. */
  private Stream<HealthCondition> aboutMisplaced() {
    long blobs = health.misplaced();
    boolean ofPieces =
        blobs > Math.max(1, health.in(State.MISPLACED)) && !reports.map().layouts().isEmpty();
    return ConditionKind.BLOBS_MISPLACED.of(
        blobs,
        (ofPieces ? "Up to " : "")
            + Count.of(blobs, "blob has ", "blobs have ")
            + "yet to be copied to a node or drive that should have it.");
  }

  private static Stream<HealthCondition> about(ConditionKind kind, long blobs, String rest) {
    return kind.of(blobs, Count.of(blobs, "blob has ", "blobs have ") + rest);
  }

  private Stream<HealthCondition> unknown() {
    var differing =
        reports.scopes().stream()
            .flatMap(scope -> new ScopeReports(scope, reports).onAnotherLayout().stream())
            .distinct()
            .toList();
    if (!differing.isEmpty()) {
      return ConditionKind.BLOBS_UNKNOWN.about(
          differing,
          "The blobs cannot be counted while another version of the layout is in use on %s.");
    }
    if (!health.uncounted().isEmpty()) {
      return ConditionKind.BLOBS_UNKNOWN.of(
          health.uncounted().size(),
          "The blobs have not all been counted yet in %s."
              .formatted(
                  health.uncounted().stream().map(Group::name).collect(Collectors.joining(", "))));
    }
    return ConditionKind.BLOBS_UNKNOWN.about(
        reports.whose(own -> !own.compared()),
        "The blobs have not been compared with the current index yet on %s.");
  }
}
