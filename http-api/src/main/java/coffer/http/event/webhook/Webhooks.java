package coffer.http.event.webhook;

import coffer.http.event.webhook.DeliveryCounts.Totals;
import coffer.metrics.Metrics;
import coffer.outbound.TargetNetwork;
import coffer.store.event.Entry;
import coffer.store.event.Event;
import coffer.store.event.EventType;
import coffer.store.event.Origin;
import coffer.store.event.Outboxes;
import coffer.store.event.TargetFailures;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** A node's deliveries to all webhooks. Thread-safe. */
public final class Webhooks implements AutoCloseable {
  private final Targets<Webhook> targets;
  private final Outboxes outboxes;
  private final BooleanSupplier paused;
  private final TargetSecrets secrets;
  private final TargetNetwork network;
  private final TargetFailures failures;
  private final InstantSource clock;
  private final Map<String, Courier> couriers = new ConcurrentHashMap<>();
  private final Outboxes.Registration registration;
  private final CrashCounts crashes;
  private final Workers workers;
  private volatile boolean closed;

  /**
   * @param paused whether events must wait; never blocks
   */
  public Webhooks(
      Targets<Webhook> targets,
      Outboxes outboxes,
      BooleanSupplier paused,
      TargetSecrets secrets,
      TargetNetwork network,
      TargetFailures failures,
      InstantSource clock,
      CrashCounts crashes,
      Workers workers) {
    this.crashes = crashes;
    this.workers = workers;
    this.targets = targets;
    this.outboxes = outboxes;
    this.paused = paused;
    this.secrets = secrets;
    this.network = network;
    this.failures = failures;
    this.clock = clock;
    registration = outboxes.onAdded(this::entriesAdded);
  }

  private void entriesAdded(String outbox) {
    if (outbox.startsWith(Webhook.KIND)) {
      courier(outbox).ifPresent(Courier::entriesAdded);
    }
  }

  /** Sees to it that each webhook has its worker; for the events from before a start, too. */
  public void review() {
    couriers.values().removeIf(Courier::hasEnded);
    targets.list(Webhook.KIND).forEach(webhook -> courier(webhook.target().id()));
  }

  private Optional<Courier> courier(String id) {
    return closed ? Optional.empty() : Optional.of(couriers.computeIfAbsent(id, this::start));
  }

  private Courier start(String id) {
    var counts = new DeliveryCounts(reason -> failures.failed(id, reason));
    return new Courier(
        id,
        targets,
        outboxes,
        paused,
        new WebhookClient(secrets, network, clock),
        counts,
        crashes,
        workers);
  }

  /** Posts a test event from this node, past the outbox; see {@link PostException}. */
  public CompletionStage<Void> test(Webhook webhook, String requestId) {
    var now = clock.instant();
    var event =
        new Event(
            EventType.TEST,
            now,
            new Event.Source("", "", "", ""),
            "",
            "",
            Optional.empty(),
            Optional.empty(),
            new Origin("", "", "", requestId));
    var client = new WebhookClient(secrets, network, clock);
    // Below all sequences of outboxes, so that no consumer takes a real event for its duplicate.
    var entry = new Entry(now.toEpochMilli(), event);
    return CompletableFuture.supplyAsync(
            () -> client.post(webhook, entry), task -> Thread.ofVirtual().start(task))
        .thenCompose(posted -> posted)
        .whenComplete((done, failure) -> client.close());
  }

  public void register(Metrics metrics) {
    metrics.counter(
        "coffer_webhook_delivered_total",
        "Events that a webhook has taken from this node.",
        "target",
        () -> byTarget(Totals::delivered));
    metrics.counter(
        "coffer_webhook_failures_total",
        "Attempts of this node to deliver an event that failed and will be repeated.",
        "target",
        () -> byTarget(Totals::failed));
    metrics.counter(
        "coffer_webhook_withheld_total",
        "Events that this node discarded because their account may no longer use the webhook.",
        "target",
        () -> byTarget(Totals::withheld));
  }

  private Map<String, Long> byTarget(ToLongFunction<Totals> count) {
    var values = new TreeMap<String, Long>();
    couriers.forEach((id, courier) -> values.put(id, count.applyAsLong(courier.counts().totals())));
    return values;
  }

  /** Waits briefly for open requests, and acknowledges what was delivered. */
  @Override
  public void close() {
    closed = true;
    registration.close();
    couriers.values().forEach(Courier::stop);
    couriers.values().forEach(Courier::awaitEnd);
  }
}
