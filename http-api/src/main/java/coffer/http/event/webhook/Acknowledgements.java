package coffer.http.event.webhook;

import coffer.store.event.Outboxes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Delivered events, until they are removed from their outbox. Each removal is a log entry, so they
 * go in batches. One batch goes at a time, in the order of delivery: a new leader then never
 * repeats an event without the later ones of its key. For one thread.
 */
final class Acknowledgements {
  private static final long LINGER_NANOS = Duration.ofMillis(500).toNanos();
  private static final int WAITING_MAX = 4 * Outboxes.BATCH_MAX;

  private record Delivered(long sequence, Runnable whenRemoved) {}

  private final Outboxes outboxes;
  private final String outbox;
  private final List<Delivered> waiting = new ArrayList<>();
  private CompletableFuture<Void> removal = CompletableFuture.completedFuture(null);
  private int inRemoval;
  private long since;

  Acknowledgements(Outboxes outboxes, String outbox) {
    this.outboxes = outboxes;
    this.outbox = outbox;
  }

  void add(long sequence, Runnable whenRemoved, long now) {
    if (waiting.isEmpty()) {
      since = now;
    }
    waiting.add(new Delivered(sequence, whenRemoved));
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Whether delivery must wait for the index. */
  boolean isFull() {
    return waiting.size() >= WAITING_MAX;
  }

  /**
   * Starts a removal if one is due. One that has failed is repeated.
   *
   * @param atOnce whether not to wait for a fuller batch
   */
  void remove(long now, boolean atOnce) {
    if (!removal.isDone()) {
      return;
    }
    boolean failed = removal.isCompletedExceptionally();
    if (!failed) {
      var removed = waiting.subList(0, inRemoval);
      removed.forEach(one -> one.whenRemoved.run());
      removed.clear();
    }
    inRemoval = 0;
    boolean filled = !failed && (atOnce || waiting.size() >= Outboxes.BATCH_MAX);
    if (!waiting.isEmpty() && (filled || now - since >= LINGER_NANOS)) {
      var batch = waiting.stream().limit(Outboxes.BATCH_MAX).map(Delivered::sequence).toList();
      since = now;
      removal = outboxes.remove(outbox, batch).toCompletableFuture();
      inRemoval = batch.size();
    }
  }
}
