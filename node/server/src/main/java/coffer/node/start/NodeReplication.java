package coffer.node.start;

import coffer.http.Gateway;
import coffer.metrics.Metrics;
import coffer.node.index.IndexNode;
import coffer.node.index.outbox.OutboxParts;
import coffer.node.index.outbox.StoreOutboxes;
import coffer.node.replication.Replicator;
import coffer.node.upgrade.DestinationBackfill;
import coffer.store.event.Backlog;
import coffer.store.event.BoundedBacklog;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.TargetFailures;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Targets;
import coffer.store.replication.DestinationOwners;
import coffer.store.replication.Progress;
import coffer.store.replication.ProgressRows;
import coffer.store.replication.Replications;
import coffer.store.replication.RuleLag;
import coffer.store.replication.StrandedBuckets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.stream.Materializer;

/** The start of a node's replication, and its metrics. */
final class NodeReplication {

  private static final int SERIES_MAX = 1000;

  private final IndexNode index;
  private final Replications replications;

  /** Those that are furthest behind, as of a second ago. */
  private volatile List<Backlog> backlogs = List.of();

  NodeReplication(
      IndexNode index,
      String node,
      Outboxes outboxes,
      TargetFailures failures,
      InstantSource clock) {
    this.index = index;
    var ring = index.keyRing();
    replications =
        new Replications(
            node,
            outboxes,
            new ProgressRows(ring),
            new StrandedBuckets(ring),
            new DestinationOwners(ring),
            failures,
            index::regionCaughtUp,
            clock);
  }

  Replications replications() {
    return replications;
  }

  /** Starts sending, through the same checks as a client's request passes. */
  void start(NodeServices services, S3Services s3, Gateway gateway) {
    var store = services.store();
    var periodic = services.events().tasks();
    var parts =
        new Replicator.Parts(
            replications.outboxes(),
            new Targets<>(index.keyRing(), Site.class),
            new TargetSecrets(store.folder().rootKey())::open,
            store.run().platform().targets(),
            s3.buckets(),
            s3.objects(),
            index.index()::noteReplication,
            replications.progress(),
            replications.stranded(),
            replications.owners(),
            gateway.sourceAccess(),
            gateway.localReplicas(),
            this::isOwnNode,
            replications.failures()::failed,
            services.telemetry().crashes(),
            Materializer.matFromSystem(store.system()));
    var backfill = new DestinationBackfill(parts, services.keys().accounts()::ids);
    store
        .stops()
        .add(
            "replication",
            new Replicator(parts, periodic.paused(), backfill::run, store.workers()));
    periodic.every(
        store.run().workers("lag of replication"),
        "lag of replication",
        () -> measure(periodic.outboxes()));
    register(services.telemetry().metrics());
  }

  private boolean isOwnNode(String id) {
    return id.equals(replications.node())
        || index.members().flatMap(all -> all.byId(id)).isPresent();
  }

  private void measure(StoreOutboxes outboxes) {
    backlogs =
        OutboxParts.sums(outboxes.bounded().stream().map(BoundedBacklog::backlog)).stream()
            .filter(backlog -> backlog.outbox().startsWith(Site.KIND))
            .sorted(Comparator.comparing(backlog -> backlog.oldest().orElse(Instant.MAX)))
            .limit(SERIES_MAX)
            .toList();
  }

  private void register(Metrics metrics) {
    metrics.gauge(
        "coffer_replication_lag_seconds",
        "The age of the oldest change that waits for a rule.",
        "site",
        "rule",
        () -> byRule(backlog -> RuleLag.seconds(backlog, replications.clock().instant())));
    metrics.gauge(
        "coffer_replication_lag_bytes",
        "The size of the versions that wait for a rule.",
        "site",
        "rule",
        () -> byRule(Backlog::objectBytes));
    metrics.gauge(
        "coffer_replication_failed",
        "Versions that could not be sent since a rule's last resync began.",
        "site",
        "rule",
        () ->
            replications.progress().all().stream()
                .sorted(Comparator.comparingLong(Progress::failed).reversed())
                .limit(SERIES_MAX)
                .collect(Collectors.toMap(of -> labels(of.outbox()), Progress::failed)));
    metrics.gauge(
        "coffer_replication_left_out",
        "Versions that a rule has not sent, or not in full, since its last resync began.",
        List.of("site", "rule", "reason"),
        this::leftOut);
  }

  private Map<List<String>, Long> leftOut() {
    var series = new HashMap<List<String>, Long>();
    replications.progress().all().stream()
        .filter(of -> !of.leftOut().isEmpty())
        .limit(SERIES_MAX)
        .forEach(
            of -> {
              var rule = labels(of.outbox());
              of.leftOut()
                  .forEach(
                      (reason, count) ->
                          series.put(List.of(rule.getFirst(), rule.getLast(), reason), count));
            });
    return series;
  }

  private Map<List<String>, Long> byRule(Function<Backlog, Long> value) {
    return backlogs.stream().collect(Collectors.toMap(of -> labels(of.outbox()), value));
  }

  /** The site's name, and {@code BUCKET/RULE}. */
  private static List<String> labels(String outbox) {
    var target = Outboxes.targetOf(outbox);
    return List.of(target.substring(Site.KIND.length()), outbox.substring(target.length() + 1));
  }
}
