package coffer.node.runtime.clock;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * The date at which a queue of rows begins whose keys are ordered by time. A seek to the first key
 * of their kind would pass over the tombstones of all rows that have left the queue.
 *
 * <p>A restore, or another leader's clock, may add rows before that date. So it is forgotten every
 * hour: such a row is late, but not left behind. For one thread at a time.
 */
public final class QueueHead {
  private static final Duration TRUSTED = Duration.ofHours(1);

  private final LongSupplier nanoTime;
  private Instant date = Instant.EPOCH;
  private long forgottenAt;

  /**
   * @param nanoTime a monotonic clock
   */
  public QueueHead(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.forgottenAt = nanoTime.getAsLong();
  }

  /** Where to seek to. */
  public Instant date() {
    if (nanoTime.getAsLong() - forgottenAt >= TRUSTED.toNanos()) {
      forget();
    }
    return date;
  }

  /** Records that all rows dated before {@code next} have been deleted. */
  public void advanceTo(Instant next) {
    date = next;
  }

  public void forget() {
    date = Instant.EPOCH;
    forgottenAt = nanoTime.getAsLong();
  }
}
