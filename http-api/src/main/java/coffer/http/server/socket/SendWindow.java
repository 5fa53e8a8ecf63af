package coffer.http.server.socket;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The number of bytes that a download should give its socket at a time. Large writes are cheaper,
 * but what the kernel does not take stays on the heap until the client reads again. So a connection
 * can be asked for a size that fits its speed, and all connections get the smallest size while
 * stalled ones fill their budget. One thread reports to it, and any thread may ask.
 */
public final class SendWindow {
  /** One segment of plaintext. Any connection may hold this much without being counted. */
  static final int BYTES_MIN = 64 << 10;

  /** Each write wakes the reader: with half of this, large downloads are a tenth slower. */
  static final int BYTES_MAX = 512 << 10;

  private static final long HALF_LIFE_NANOS = Duration.ofSeconds(2).toNanos();

  /** This share of the recent bytes is about what a client takes in a tenth of a second. */
  private static final int RECENT_SHARE = 32;

  private final AtomicLong budgetLeft;
  private final LongSupplier nanoTime;
  private final SendReceipts receipts = new SendReceipts();
  private volatile long recentBytes;
  private volatile long halvedAt;
  private long countedBytes;

  /**
   * @param budgetLeft the bytes that stalled connections may still hold; all connections share it
   */
  SendWindow(AtomicLong budgetLeft, LongSupplier nanoTime) {
    this.budgetLeft = budgetLeft;
    this.nanoTime = nanoTime;
    halvedAt = nanoTime.getAsLong();
  }

  /**
   * The size of the next piece, in whole segments.
   *
   * @param bySpeed whether the size must be justified by what the client has taken lately
   */
  public int bytes(boolean bySpeed) {
    if (budgetLeft.get() <= 0) {
      return BYTES_MIN;
    }
    return bySpeed
        ? Integer.highestOneBit(
            Math.clamp(recentAfter(halfLives()) / RECENT_SHARE, BYTES_MIN, BYTES_MAX))
        : BYTES_MAX;
  }

  /** Where a download learns that a piece has been sent. */
  public SendReceipts receipts() {
    return receipts;
  }

  private long halfLives() {
    return (nanoTime.getAsLong() - halvedAt) / HALF_LIFE_NANOS;
  }

  private long recentAfter(long halfLives) {
    return recentBytes >> Math.min(halfLives, Long.SIZE - 1);
  }

  /** Records that the kernel has taken a piece, so that the connection holds nothing. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes.
  void sent(int bytes) {
    long halfLives = halfLives();
    recentBytes = recentAfter(halfLives) + bytes;
    halvedAt += halfLives * HALF_LIFE_NANOS;
    holds(0);
  }

  /** Records how many bytes the connection keeps for a client that is not reading. */
  void holds(int bytes) {
    long counted = Math.max(0, bytes - BYTES_MIN);
    if (counted != countedBytes) {
      budgetLeft.addAndGet(countedBytes - counted);
      countedBytes = counted;
    }
  }
}
