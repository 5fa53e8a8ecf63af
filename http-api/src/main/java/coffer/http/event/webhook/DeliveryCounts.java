package coffer.http.event.webhook;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** What this node's requests to one webhook have come to. Thread-safe. */
final class DeliveryCounts {
  private final AtomicLong delivered = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong withheld = new AtomicLong();
  private final Consumer<String> reasons;

  /**
   * @param reasons hears why an event has not arrived
   */
  DeliveryCounts(Consumer<String> reasons) {
    this.reasons = reasons;
  }

  /** The counts at one moment. */
  record Totals(long delivered, long failed, long withheld) {}

  void delivered() {
    delivered.incrementAndGet();
  }

  void failed(String reason) {
    failed.incrementAndGet();
    reasons.accept(reason);
  }

  void deferred(String reason) {
    reasons.accept(reason);
  }

  void withheld(String account) {
    withheld.incrementAndGet();
    reasons.accept("an event was discarded, since account " + account + " may not use the webhook");
  }

  Totals totals() {
    return new Totals(delivered.get(), failed.get(), withheld.get());
  }
}
