package coffer.http.event.webhook;

import coffer.kms.stage.Reason;
import coffer.store.event.Outboxes;
import coffer.store.event.Targets;
import coffer.store.event.Webhook;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one webhook, so that a slow one delays no other. It runs a {@link Delivery}
 * whenever this node leads, and ends with its webhook.
 */
final class Courier {
  private static final Logger LOG = LoggerFactory.getLogger(Courier.class);

  /** How soon it notices an election, a change of its webhook, and entries from a snapshot. */
  private static final Duration LOOK = Duration.ofMillis(250);

  /** The precision of pauses. */
  private static final Duration TICK = Duration.ofMillis(25);

  /** How long a node that stops waits for answers, which spares their events a second delivery. */
  static final Duration FINISH = Duration.ofSeconds(2);

  private final String id;
  private final Targets<Webhook> webhooks;
  private final Outboxes outboxes;
  private final WebhookClient client;
  private final DeliveryCounts counts;
  private final Thread thread;
  private final Semaphore work = new Semaphore(0);
  private final AtomicBoolean added = new AtomicBoolean();
  private volatile boolean leading;
  private volatile boolean stopping;

  Courier(
      String id,
      Targets<Webhook> webhooks,
      Outboxes outboxes,
      WebhookClient client,
      DeliveryCounts counts) {
    this.id = id;
    this.webhooks = webhooks;
    this.outboxes = outboxes;
    this.client = client;
    this.counts = counts;
    thread = Thread.ofPlatform().name("coffer-" + id).daemon().unstarted(this::run);
  }

  Courier started() {
    thread.start();
    return this;
  }

  /** Never blocks. */
  void entriesAdded() {
    if (leading && !added.getAndSet(true)) {
      work.release();
    }
  }

  DeliveryCounts counts() {
    return counts;
  }

  boolean hasEnded() {
    return !thread.isAlive();
  }

  void stop() {
    stopping = true;
    work.release();
  }

  void awaitEnd() throws InterruptedException {
    thread.join(FINISH.plus(LOOK));
  }

  private void run() {
    try {
      while (!stopping && webhooks.find(id).isPresent()) {
        if (outboxes.leads()) {
          lead();
        } else {
          await(LOOK);
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void lead() throws InterruptedException {
    var delivery = new Delivery(outboxes, id, client::post, counts, work::release);
    leading = true;
    try (client) {
      while (!stopping && outboxes.leads()) {
        var webhook = webhooks.find(id);
        if (webhook.isEmpty()) {
          return;
        }
        deliverForAWhile(delivery, webhook.get().target());
      }
      long end = System.nanoTime() + FINISH.toNanos();
      while (!delivery.finish(System.nanoTime()) && end - System.nanoTime() > 0) {
        await(TICK);
      }
    } finally {
      leading = false;
    }
  }

  private void deliverForAWhile(Delivery delivery, Webhook webhook) throws InterruptedException {
    delivery.entriesAdded();
    long end = System.nanoTime() + LOOK.toNanos();
    try {
      while (!stopping && end - System.nanoTime() > 0) {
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
      LOG.debug("cannot read the events of {}", id, failure);
      Thread.sleep(LOOK);
    }
  }

  private void await(Duration longest) throws InterruptedException {
    if (work.tryAcquire(longest.toNanos(), TimeUnit.NANOSECONDS)) {
      work.drainPermits();
    }
  }
}
