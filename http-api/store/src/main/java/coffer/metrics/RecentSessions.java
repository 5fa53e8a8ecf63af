package coffer.metrics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/** The number of sessions that were created in the last five minutes, and so have not expired. */
final class RecentSessions {
  private static final long SLOT_NANOS = 5_000_000_000L;
  private static final int SLOTS_OF_A_SESSION = 60;

  /** More than a session lasts, so that the slot which is reused has expired. */
  private static final int SLOTS = 64;

  /** Each slot holds its number since the start and, in the lower half, its sessions. */
  private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

  private final LongSupplier nanoTime;
  private final long start;

  RecentSessions(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.start = nanoTime.getAsLong();
  }

  private long now() {
    return 1 + (nanoTime.getAsLong() - start) / SLOT_NANOS;
  }

  void add() {
    long number = now();
    slots.updateAndGet(
        (int) (number % SLOTS), slot -> slot >>> 32 == number ? slot + 1 : (number << 32) + 1);
  }

  long count() {
    long oldest = now() - SLOTS_OF_A_SESSION;
    long count = 0;
    for (int at = 0; at < SLOTS; at++) {
      long slot = slots.get(at);
      count += slot >>> 32 > oldest ? slot & 0xffff_ffffL : 0;
    }
    return count;
  }
}
