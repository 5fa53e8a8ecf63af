package coffer.node.start;

import coffer.http.observe.delivery.DeliveredObjects;
import coffer.http.observe.delivery.LogDelivery;
import coffer.http.observe.inventory.InventoryRun;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.kms.service.S3Keys;
import coffer.metrics.Metrics;
import coffer.node.config.NodeConfiguration;
import coffer.node.peer.placement.BucketHome;
import coffer.store.bucket.Buckets;
import coffer.store.object.Objects;
import coffer.worker.CrashCounts;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** What a node itself writes to buckets: access logs and inventory reports. */
record Deliveries(
    NodeConfiguration settings,
    NodeComponents base,
    Buckets buckets,
    Objects objects,
    DeliveredObjects delivered,
    BiConsumer<String, AutoCloseable> stopWith) {
  private static final Duration LOG_INTERVAL =
      Duration.ofMillis(Long.getLong("coffer.log-delivery.ms", 300_000));

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   */
  Deliveries(
      NodeConfiguration settings,
      NodeComponents base,
      Buckets buckets,
      Objects objects,
      S3Keys keys,
      BiConsumer<String, AutoCloseable> stopWith) {
    this(
        settings,
        base,
        buckets,
        objects,
        new DeliveredObjects(objects, new EncryptionDecider(keys)),
        stopWith);
  }

  /** Starts the delivery of the access logs that buckets ask for. */
  LogDelivery logs(Metrics metrics, Clock clock) {
    var logs =
        new LogDelivery(buckets, delivered, settings.region(), LOG_INTERVAL, clock, base.workers());
    metrics.counter(
        "coffer_bucket_log_lost_total",
        "Requests that are missing from the server access logs of their bucket.",
        logs::lost);
    metrics.gauge(
        "coffer_bucket_log_undelivered",
        "Access log lines that are queued in memory because their delivery failed.",
        logs::undelivered);
    stopWith.accept("log delivery", logs);
    return logs;
  }

  /**
   * Starts the inventory reports. The leader of a bucket's group writes them.
   *
   * @param accounts whose buckets have reports
   */
  void inventory(Supplier<Set<String>> accounts, CrashCounts crashes) {
    var index = base.index().index();
    var run =
        new InventoryRun(
            buckets,
            objects,
            delivered,
            accounts,
            bucket -> index.leads(BucketHome.group(bucket)),
            base.index().keyRing(),
            crashes);
    var worker =
        base.workers()
            .every(
                settings.lifecycle().interval(),
                "inventory",
                () -> base.time().agreed().ifPresent(run::run));
    stopWith.accept("inventory", worker);
  }
}
