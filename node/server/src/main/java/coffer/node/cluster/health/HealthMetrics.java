package coffer.node.cluster.health;

import coffer.metrics.Metrics;
import coffer.node.cluster.status.BlobCounts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.peer.placement.Tolerance;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The health as metrics. What is not known has no series. */
public final class HealthMetrics {
  private static final Map<List<String>, Long> NOT_ASKED_YET =
      Map.of(labels(ConditionKind.BLOBS_UNKNOWN.name(), HealthCondition.Severity.UNKNOWN), 1L);

  private HealthMetrics() {}

  /**
   * Adds the metrics.
   *
   * @param ready as {@code /-/ready} answers
   */
  public static void register(Metrics metrics, NodeHealth health, BooleanSupplier ready) {
    metrics.gauge(
        "coffer_ready",
        "Whether this node can serve a bucket.",
        () -> ready.getAsBoolean() ? 1 : 0);
    metrics.gauge(
        "coffer_healthy",
        "Whether the store has no condition above INFO, as this node sees it.",
        () -> health.recent().filter(ClusterStatus::healthy).isPresent() ? 1 : 0);
    metrics.gauge(
        "coffer_health_condition",
        "Count of each health condition, as this node sees it; 0 if the condition does not apply.",
        "condition",
        "severity",
        () -> health.recent().map(HealthMetrics::conditions).orElse(NOT_ASKED_YET));
    metrics.gauge(
        "coffer_blobs",
        "Blobs of the store that are moving, degraded, at risk, unavailable or lost; absent while"
            + " unknown.",
        "state",
        () -> health.recent().map(status -> blobs(status.blobs())).orElse(Map.of()));
    metrics.gauge(
        "coffer_can_fail",
        "Zones, nodes or drives that may fail now with every object still served; absent while"
            + " unknown.",
        "domain",
        () -> domains(health.recent().map(ClusterStatus::canFail).map(CanFail::now)));
    metrics.gauge(
        "coffer_can_fail_target",
        "Zones, nodes or drives that may fail once all data is in place.",
        "domain",
        () -> domains(health.recent().map(ClusterStatus::canFail).map(CanFail::target)));
    metrics.gauge(
        "coffer_backup_last_success_timestamp_seconds",
        "When the last complete backup of the store began; 0 if there has been none.",
        () -> health.lastBackup().map(backup -> backup.millis() / 1000).orElse(0L));
    metrics.gauge(
        "coffer_runs_missing",
        "Blobs that are missing on this node, plus those that it has counted for nodes that are"
            + " down.",
        health::missingCopies);
    metrics.counter(
        "coffer_copies_damaged_total",
        "Replicas on this node that were found damaged.",
        health::damagedCopies);
  }

  static Map<List<String>, Long> conditions(ClusterStatus status) {
    var series = new HashMap<List<String>, Long>();
    for (var kind : ConditionKind.values()) {
      series.put(labels(kind.name(), kind.severity()), 0L);
    }
    if (status.blobs().lost() == null) {
      Stream.of(
              ConditionKind.BLOBS_LOST,
              ConditionKind.BLOBS_UNAVAILABLE,
              ConditionKind.BLOBS_ON_READ_ONLY_DRIVES,
              ConditionKind.BLOBS_AT_RISK,
              ConditionKind.BLOBS_DEGRADED,
              ConditionKind.BLOBS_MISPLACED,
              ConditionKind.BLOBS_MOVING)
          .forEach(kind -> series.remove(labels(kind.name(), kind.severity())));
    }
    status.conditions().forEach(one -> series.put(labels(one.name(), one.severity()), one.count()));
    return series;
  }

  private static List<String> labels(String name, HealthCondition.Severity severity) {
    return List.of(name, severity.name().toLowerCase(Locale.ROOT));
  }

  static Map<String, Long> blobs(BlobCounts counts) {
    var series = new HashMap<String, Long>();
    Optional.ofNullable(counts.degraded()).ifPresent(count -> series.put("degraded", count));
    Optional.ofNullable(counts.unavailable()).ifPresent(count -> series.put("unavailable", count));
    Optional.ofNullable(counts.atRisk()).ifPresent(count -> series.put("at-risk", count));
    Optional.ofNullable(counts.moving()).ifPresent(count -> series.put("moving", count));
    Optional.ofNullable(counts.lost()).ifPresent(count -> series.put("lost", count));
    return series;
  }

  private static Map<String, Long> domains(Optional<Tolerance> tolerance) {
    return tolerance
        .map(
            of ->
                Map.of(
                    "zone",
                    (long) of.zones(),
                    "node",
                    (long) of.nodes(),
                    "drive",
                    (long) of.drives()))
        .orElse(Map.of());
  }
}
