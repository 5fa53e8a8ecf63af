package coffer.http.event.webhook;

import coffer.stage.Reason;
import coffer.store.event.Outboxes;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;
import coffer.worker.CrashCounts;
import coffer.worker.CrashCounts.Attempt;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The worker of one webhook, so that a slow one delays no other. It runs a {@link Delivery}
 * whenever this node leads and the store is not paused, and ends with its webhook.
 */
final class Courier {
  /** How soon it notices an election, a change of its webhook, and entries from a snapshot. */
  private static final Duration LOOK = Duration.ofMillis(250);

  /** The precision of pauses. */
  private static final Duration TICK = Duration.ofMillis(25);

  /** How long a node that stops waits for answers, which spares their events a second delivery. */
  static final Duration FINISH = Duration.ofSeconds(2);

  private final String id;
  private final Targets<Webhook> webhooks;
  private final Outboxes outboxes;
  private final BooleanSupplier paused;
  private final WebhookClient client;
  private final DeliveryCounts counts;
  private final CrashCounts crashes;
  private final Worker worker;
  private final Semaphore work = new Semaphore(0);
  private final AtomicBoolean added = new AtomicBoolean();

  /** Present while this node leads. */
  private volatile Optional<Delivery> leading = Optional.empty();

  Courier(
      String id,
      Targets<Webhook> webhooks,
      Outboxes outboxes,
      BooleanSupplier paused,
      WebhookClient client,
      DeliveryCounts counts,
      CrashCounts crashes,
      Workers workers) {
    this.id = id;
    this.webhooks = webhooks;
    this.outboxes = outboxes;
    this.paused = paused;
    this.client = client;
    this.counts = counts;
    this.crashes = crashes;
    worker =
        workers.add("delivery to " + id, this::run).retrying(LOOK).quietly().atStop(this::resign);
    worker.wake();
  }

  /** Never blocks. */
  void entriesAdded() {
    if (leading.isPresent() && !added.getAndSet(true)) {
      work.release();
    }
  }

  DeliveryCounts counts() {
    return counts;
  }

  boolean hasEnded() {
    return worker.isStopped();
  }

  void stop() {
    worker.stop();
    work.release();
  }

  void awaitEnd() {
    worker.awaitEnd(FINISH.plus(LOOK));
  }

  private Duration run() throws InterruptedException {
    var webhook = webhooks.find(id);
    if (webhook.isEmpty()) {
      leading.ifPresent(Delivery::close);
      leading = Optional.empty();
      client.close();
      return Worker.DONE;
    } else if (!outboxes.leads() || paused.getAsBoolean()) {
      resign();
      return LOOK;
    }
    var delivery =
        leading.orElseGet(
            () -> new Delivery(outboxes, id, client::post, counts, this::begin, work::release));
    leading = Optional.of(delivery);
    deliverForAWhile(delivery, webhook.get().target());
    if (delivery.isOutdated()) {
      resign();
    }
    return Duration.ZERO;
  }

  private Attempt begin(String account) {
    long version = webhooks.find(id).map(Targets.Versioned::version).orElse(0L);
    return crashes.begin(
        id + "/" + version + "/" + account, "the delivery of the events of account " + account);
  }

  private void resign() {
    var delivery = leading;
    if (delivery.isEmpty()) {
      return;
    }
    leading = Optional.empty();
    long end = System.nanoTime() + FINISH.toNanos();
    try (client;
        var last = delivery.get()) {
      while (!last.finish(System.nanoTime()) && end - System.nanoTime() > 0) {
        await(TICK);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void deliverForAWhile(Delivery delivery, Webhook webhook) throws InterruptedException {
    delivery.entriesAdded();
    long end = System.nanoTime() + LOOK.toNanos();
    try {
      while (!worker.isStopped() && end - System.nanoTime() > 0) {
        delivery.advance(webhook, System.nanoTime());
        // While the delivery is behind, the flag stays set, and writes need not wake this thread.
        if (!delivery.isBehind() && added.getAndSet(false)) {
          delivery.entriesAdded();
        } else {
          await(delivery.isIdle() ? Duration.ofNanos(end - System.nanoTime()) : TICK);
        }
      }
    } catch (RuntimeException failure) {
      counts.failed("its events cannot be read: " + Reason.of(failure));
      throw failure;
    }
  }

  private void await(Duration longest) throws InterruptedException {
    if (work.tryAcquire(longest.toNanos(), TimeUnit.NANOSECONDS)) {
      work.drainPermits();
    }
  }
}
