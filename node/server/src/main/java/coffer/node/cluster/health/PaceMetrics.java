package coffer.node.cluster.health;

import coffer.metrics.Metrics;
import coffer.node.cluster.report.Activity;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The background work of this node as metrics. */
public final class PaceMetrics {
  private static final String LABEL = "work";

  private PaceMetrics() {}

  /** Adds the metrics. */
  public static void register(Metrics metrics, NodeHealth health, Pacing pacing) {
    metrics.gauge(
        "coffer_work_running",
        "Whether this kind of background work is running on this node.",
        LABEL,
        () -> series(health, 0, work -> Optional.of(1L)));
    metrics.gauge(
        "coffer_work_done_percent",
        "Progress of background work in percent; 100 if there is none, absent if unknown.",
        LABEL,
        () -> series(health, 100, work -> Optional.ofNullable(work.percent()).map(Long::valueOf)));
    metrics.gauge(
        "coffer_work_left_seconds",
        "Estimated time until background work finishes; absent if unknown.",
        LABEL,
        () -> series(health, 0, work -> Optional.ofNullable(work.secondsLeft())));
    metrics.gauge(
        "coffer_pace_bytes_per_second",
        "Rate of repair, scrub and jobs in the last second.",
        LABEL,
        () -> series(work -> pacing.speed(work).actual()));
    metrics.gauge(
        "coffer_pace_allowed_bytes_per_second",
        "Current rate limit of repair, scrub and jobs, adjusted to client latency.",
        LABEL,
        () -> series(work -> pacing.speed(work).allowed()));
  }

  private static Map<String, Long> series(
      NodeHealth health, long atRest, Function<Activity, Optional<Long>> value) {
    var series = new HashMap<String, Long>();
    for (var kind : Activity.Kind.values()) {
      series.put(kind.label(), atRest);
    }
    for (var work : health.background().activities()) {
      series.remove(work.work());
      value.apply(work).ifPresent(known -> series.put(work.work(), known));
    }
    return series;
  }

  private static Map<String, Long> series(ToLongFunction<Work> value) {
    return Stream.of(Work.values()).collect(Collectors.toMap(Work::label, value::applyAsLong));
  }
}
