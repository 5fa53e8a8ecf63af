package coffer.node.start;

import coffer.http.observe.delivery.DeliveredObjects;
import coffer.http.observe.delivery.LogDelivery;
import coffer.http.observe.inventory.InventoryRun;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.node.peer.placement.BucketHome;
import java.time.Duration;

/** What a node itself writes to buckets: access logs and inventory reports. */
record Deliveries(NodeServices services, S3Services s3) {
  private static final Duration LOG_INTERVAL =
      Duration.ofMillis(Long.getLong("coffer.log-delivery.ms", 300_000));

  /** Starts the delivery of the access logs that buckets ask for. */
  LogDelivery startLogs() {
    var store = services.store();
    var metrics = services.telemetry().metrics();
    var logs =
        new LogDelivery(
            s3.buckets(),
            delivered(),
            store.settings().region(),
            LOG_INTERVAL,
            store.clock(),
            store.workers());
    metrics.counter(
        "coffer_bucket_log_lost_total",
        "Requests that are missing from the server access logs of their bucket.",
        logs::lost);
    metrics.gauge(
        "coffer_bucket_log_undelivered",
        "Access log lines that are queued in memory because their delivery failed.",
        logs::undelivered);
    return store.stops().add("log delivery", logs);
  }

  /** Starts the inventory reports. The leader of a bucket's group writes them. */
  void startInventory() {
    var store = services.store();
    var index = store.index();
    var run =
        new InventoryRun(
            s3.buckets(),
            s3.objects(),
            delivered(),
            services.keys().accounts()::ids,
            bucket -> index.index().leads(BucketHome.group(bucket)),
            index.keyRing(),
            services.telemetry().crashes());
    var worker =
        store
            .workers()
            .every(
                store.settings().lifecycle().interval(),
                "inventory",
                () -> store.time().agreed().ifPresent(run::run));
    store.stops().add("inventory", worker);
  }

  private DeliveredObjects delivered() {
    return new DeliveredObjects(s3.objects(), new EncryptionDecider(services.keys().kms().forS3()));
  }
}
