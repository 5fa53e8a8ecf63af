package coffer.http.auth.admission;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The {@link TransferSlots} of one transfer. It gives them back while it mostly waits for its
 * client, and takes them again when the rate limit holds it back. Thread-safe.
 */
final class SlotLease {
  /** The slots go back when the waits for the client exceed all other waits by this much. */
  static final Duration RELEASE_AFTER = Duration.ofMillis(100);

  /**
   * They are taken again when the waits for the rate exceed those for the client by this much. It
   * is longer, because players read in bursts.
   */
  static final Duration RETAKE_AFTER = Duration.ofSeconds(1);

  /** What a transfer waits for. */
  enum Wait {
    CLIENT,
    RATE,
    STORE
  }

  private final LongSupplier nanoTime;
  private final Runnable overdrawn;

  // The lock of this object guards these fields.
  private final List<TransferSlots> slots = new ArrayList<>(2);
  private boolean held = true;
  private Wait current = Wait.STORE;
  private long measuredAt;

  /** The excess of the waits that speak for a change of {@link #held}. */
  private long excessNanos;

  /**
   * @param overdrawn runs when the transfer needs its slots again and one is not free
   */
  SlotLease(LongSupplier nanoTime, Runnable overdrawn) {
    this.nanoTime = nanoTime;
    this.overdrawn = overdrawn;
    measuredAt = nanoTime.getAsLong();
  }

  /** Takes over a slot that was granted before the transfer began. */
  synchronized void add(TransferSlots granted) {
    slots.add(granted);
  }

  synchronized boolean holdsSlots() {
    return held && !slots.isEmpty();
  }

  /** Records the time since the last call, and what the transfer waits for from now on. */
  synchronized void waitsFor(Wait next) {
    long now = nanoTime.getAsLong();
    long waited = now - measuredAt;
    long change =
        switch (current) {
          case CLIENT -> held ? waited : -waited;
          case RATE -> held ? -waited : waited;
          case STORE -> held ? -waited : 0;
        };
    excessNanos = Math.max(0, excessNanos + change);
    measuredAt = now;
    current = next;
    if (excessNanos >= (held ? RELEASE_AFTER : RETAKE_AFTER).toNanos()) {
      excessNanos = 0;
      held = !held;
      slots.forEach(held ? this::retake : TransferSlots::release);
    }
  }

  private void retake(TransferSlots from) {
    if (!from.takeAtOnce()) {
      overdrawn.run();
    }
  }

  /** Gives the slots back for good; further calls do nothing. */
  synchronized void end() {
    if (held) {
      slots.forEach(TransferSlots::release);
    }
    slots.clear();
  }
}
