package coffer.node.cluster.health;

import coffer.metrics.Metrics;
import coffer.node.cluster.status.TargetBacklog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The backlogs of events as metrics. */
public final class BacklogMetrics {
  private static final String TARGET = "target";

  private BacklogMetrics() {}

  /**
   * Adds the metrics.
   *
   * @param backlogs must not block
   */
  public static void register(Metrics metrics, Supplier<List<TargetBacklog>> backlogs) {
    metrics.gauge(
        "coffer_events_waiting",
        "Events that wait for a target.",
        TARGET,
        () -> byTarget(backlogs.get(), TargetBacklog::events));
    metrics.gauge(
        "coffer_events_waiting_bytes",
        "Bytes of the events that wait for a target.",
        TARGET,
        () -> byTarget(backlogs.get(), TargetBacklog::bytes));
    metrics.gauge(
        "coffer_events_oldest_seconds",
        "Age of the oldest event that waits for a target.",
        TARGET,
        () -> byTarget(backlogs.get(), TargetBacklog::oldestSeconds));
    metrics.counter(
        "coffer_events_dropped_total",
        "Events that expired in a queue, or that no target would take.",
        TARGET,
        () -> byTarget(backlogs.get(), TargetBacklog::dropped));
  }

  private static Map<String, Long> byTarget(
      List<TargetBacklog> backlogs, ToLongFunction<TargetBacklog> value) {
    var series = new TreeMap<>(Map.of(TargetBacklog.QUEUES, 0L));
    backlogs.forEach(backlog -> series.put(backlog.target(), value.applyAsLong(backlog)));
    return series;
  }
}
