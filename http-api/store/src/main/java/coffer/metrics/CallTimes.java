package coffer.metrics;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * The latency of one kind of call to a drive or a peer: a histogram since the start, and a summary
 * of the last minute. Thread-safe; counting allocates nothing.
 */
public final class CallTimes {
  /** The time that {@link #recent} covers at most; its oldest sixth is dropped at once. */
  public static final Duration RECENT = Duration.ofMinutes(1);

  /** The upper bounds of the histogram's buckets, in seconds. */
  static final double[] BOUNDS = {
    0.0005, 0.002, 0.005, 0.01, 0.025, 0.1, 0.25, 1, 2.5, 10, Double.POSITIVE_INFINITY
  };

  private static final int SLOTS = 6;
  private static final long SLOT_NANOS = RECENT.toNanos() / SLOTS;

  private static final long STALL_NANOS = Duration.ofSeconds(1).toNanos();

  private final LongSupplier nanoTime;
  private final long[] buckets = new long[BOUNDS.length];
  private final Slot[] slots = new Slot[SLOTS];
  private double seconds;
  private int running;

  /** When a call last ended, or the first of those that are running began. */
  private long progress;

  /** The calls that ended lately. */
  public record Recent(long calls, long nanos, long longestNanos) {}

  /** A copy of the histogram, whose buckets are not cumulative. */
  @SuppressWarnings("ArrayRecordComponent") // as the client library takes them
  record Totals(long[] buckets, double seconds) {}

  private static final class Slot {
    private long number = Long.MIN_VALUE;
    private long calls;
    private long nanos;
    private long longest;
  }

  /**
   * Starts without calls.
   *
   * @param nanoTime a monotonic clock
   */
  public CallTimes(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    Arrays.setAll(slots, _ -> new Slot());
  }

  /** Announces a call, so that {@link #recent} can show that it hangs. Optional. */
  public synchronized void began() {
    if (running++ == 0) {
      progress = nanoTime.getAsLong();
    }
  }

  /** Ends a call that tells nothing of the speed. */
  public synchronized void failed() {
    over(nanoTime.getAsLong());
  }

  private void over(long now) {
    running = Math.max(0, running - 1);
    progress = now;
  }

  /** Counts a call that began at this time of the clock, and ends now. */
  public synchronized void ended(long begun) {
    long now = nanoTime.getAsLong();
    over(now);
    long nanos = now - begun;
    int bucket = 0;
    while (nanos / 1e9 > BOUNDS[bucket]) {
      bucket++;
    }
    buckets[bucket]++;
    seconds += nanos / 1e9;
    long number = Math.floorDiv(now, SLOT_NANOS);
    var slot = slots[Math.floorMod(number, SLOTS)];
    if (slot.number != number) {
      slot.number = number;
      slot.calls = 0;
      slot.nanos = 0;
      slot.longest = 0;
    }
    slot.calls++;
    slot.nanos += nanos;
    slot.longest = Math.max(slot.longest, nanos);
  }

  /** While calls run and none has ended for a second, returns that wait as the only call. */
  public synchronized Recent recent() {
    long stalled = nanoTime.getAsLong() - progress;
    if (running > 0 && stalled >= STALL_NANOS) {
      return new Recent(1, stalled, stalled);
    }
    long oldest = Math.floorDiv(nanoTime.getAsLong(), SLOT_NANOS) - SLOTS + 1;
    var live = Arrays.stream(slots).filter(slot -> slot.number >= oldest).toList();
    return new Recent(
        live.stream().mapToLong(slot -> slot.calls).sum(),
        live.stream().mapToLong(slot -> slot.nanos).sum(),
        live.stream().mapToLong(slot -> slot.longest).max().orElse(0));
  }

  synchronized Totals totals() {
    return new Totals(buckets.clone(), seconds);
  }
}
