package coffer.simulation.check;

import coffer.node.cluster.check.CheckEvent;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.index.log.ReplicatedLog.Leadership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What is wrong with the things that checks and drills observe; empty if nothing is. Pure. */
public final class Objections {
  private Objections() {}

  static List<String> toHealth(ClusterStatus status) {
    var found = new ArrayList<String>();
    status.conditions().stream()
        .filter(condition -> condition.severity() != HealthCondition.Severity.INFO)
        .forEach(condition -> found.add(condition.name() + ": " + condition.summary()));
    var canFail = status.canFail();
    if (canFail.now() == null || canFail.limit() != null) {
      found.add("the fault tolerance is below its target: " + canFail);
    }
    return found;
  }

  static List<String> toLoss(ClusterStatus status) {
    return status.countOf(ConditionKind.BLOBS_LOST) > 0
        ? List.of(status.blobs().toString())
        : List.of();
  }

  /**
   * After old shards have come back, no node may still count a blob as lost, or not know.
   *
   * @param statuses by the name of the node that was asked
   */
  static List<String> toReturnOfShards(Map<String, ClusterStatus> statuses) {
    var found = new ArrayList<String>();
    statuses.forEach(
        (node, status) -> {
          toHealth(status).forEach(complaint -> found.add(node + ": " + complaint));
          if (!Long.valueOf(0).equals(status.blobs().lost())) {
            found.add(node + ": " + status.blobs());
          }
        });
    return found;
  }

  /** A check that reports no progress has shown nothing. */
  static List<String> toDeepCheck(List<CheckEvent> events) {
    var found = new ArrayList<String>();
    events.stream()
        .filter(event -> !(event instanceof CheckEvent.End))
        .filter(event -> !(event instanceof CheckEvent.Progress read && read.badPieces() == 0))
        .forEach(event -> found.add(event.toString()));
    if (events.stream().noneMatch(CheckEvent.Progress.class::isInstance)) {
      found.add("the check has read nothing");
    }
    return found;
  }

  static List<String> toRest(long piecesWritten, ClusterStatus status) {
    return piecesWritten > 0 ? List.of("pieces are still written") : toHealth(status);
  }

  /**
   * A node that fails to start for another reason proves nothing.
   *
   * @param refusal why it has last refused to run
   */
  public static List<String> toFence(boolean serves, String refusal) {
    if (serves) {
      return List.of("it serves");
    }
    return refusal.contains("is fenced") ? List.of() : List.of("it is not fenced: " + refusal);
  }

  public static List<String> toElection(Leadership before, Leadership after) {
    return before.leader() && !after.equals(before)
        ? List.of("the leader of " + before + " has " + after)
        : List.of();
  }

  /** Newer garbage may stay. */
  public static List<String> toKeptGarbage(List<String> before, List<String> now) {
    return now.stream().filter(before::contains).toList();
  }

  public static List<String> toMissingVerdict(ClusterStatus status, String absentId) {
    var layout = status.layout();
    return layout != null && layout.absent().stream().anyMatch(one -> one.node().equals(absentId))
        ? List.of()
        : List.of("there is no verdict on " + absentId);
  }
}
