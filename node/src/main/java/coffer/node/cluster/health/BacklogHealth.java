package coffer.node.cluster.health;

import coffer.metrics.Metrics;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.status.Background;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.OverloadReport;
import coffer.node.cluster.status.TargetBacklog;
import coffer.node.storage.SuspectChunks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A store's health with the backlogs of its events, which every node has in its replica.
 *
 * @param backlogs must not block
 */
public record BacklogHealth(NodeHealth others, Supplier<List<TargetBacklog>> backlogs)
    implements NodeHealth {
  private static final String TARGET = "target";

  /** Adds the metrics of the backlogs. */
  public void register(Metrics metrics) {
    metrics.gauge(
        "coffer_events_waiting",
        "Events that wait for a target.",
        TARGET,
        () -> byTarget(TargetBacklog::events));
    metrics.gauge(
        "coffer_events_waiting_bytes",
        "Bytes of the events that wait for a target.",
        TARGET,
        () -> byTarget(TargetBacklog::bytes));
    metrics.gauge(
        "coffer_events_oldest_seconds",
        "Age of the oldest event that waits for a target.",
        TARGET,
        () -> byTarget(TargetBacklog::oldestSeconds));
    metrics.counter(
        "coffer_events_dropped_total",
        "Events that were dropped at a target's limit, or because it does not exist.",
        TARGET,
        () -> byTarget(TargetBacklog::dropped));
  }

  private Map<String, Long> byTarget(ToLongFunction<TargetBacklog> value) {
    var series = new TreeMap<>(Map.of(TargetBacklog.QUEUES, 0L));
    backlogs.get().forEach(backlog -> series.put(backlog.target(), value.applyAsLong(backlog)));
    return series;
  }

  @Override
  public CompletionStage<ClusterStatus> status() {
    return others.status().thenApply(status -> status.with(backlogs.get()));
  }

  @Override
  public Optional<ClusterStatus> recent() {
    return others.recent().map(status -> status.with(backlogs.get()));
  }

  @Override
  public void watchOverload(Supplier<Optional<OverloadReport>> source) {
    others.watchOverload(source);
  }

  @Override
  public boolean ready() {
    return others.ready();
  }

  @Override
  public long missingCopies() {
    return others.missingCopies();
  }

  @Override
  public long damagedCopies() {
    return others.damagedCopies();
  }

  @Override
  public Background background() {
    return others.background();
  }

  @Override
  public CompletionStage<NodePace.All> pace(Question.Pace asked) {
    return others.pace(asked);
  }

  @Override
  public SuspectChunks suspects() {
    return others.suspects();
  }

  @Override
  public StoreCheck check() {
    return others.check();
  }

  @Override
  public void close() {
    others.close();
  }
}
