package coffer.node.runtime.pace;

import java.util.concurrent.TimeUnit;

/**
 * The account of one kind of work: a token bucket in which steps queue, so that a new rate also
 * applies to those that wait. Times are in nanoseconds. Not safe for several threads.
 */
final class Allowance {
  private static final double SECOND = TimeUnit.SECONDS.toNanos(1);

  /** Makes up for sleeps that last longer than asked. */
  private static final double BURST_SECONDS = 0.02;

  private long booked;
  private double paid;
  private long paidAt;
  private long bytes;
  private long windowAt;
  private double paidBeforeWindow;
  private long bytesBeforeWindow;

  /**
   * The rates of a window, in bytes per second.
   *
   * @param cost with each step as at least {@link Throttle#STEP_BYTES_MIN}
   */
  record Used(long cost, long bytes) {}

  Allowance(long now) {
    paidAt = now;
    windowAt = now;
  }

  /** Queues a step; returns its place for {@link #delay}. */
  long book(long stepBytes, long rate, long now) {
    pay(rate, now);
    long place = booked;
    booked += Math.max(stepBytes, Throttle.STEP_BYTES_MIN);
    bytes += stepBytes;
    return place;
  }

  /** How long the step at this place has yet to wait at this rate; not above 0 once it may go. */
  long delay(long place, long rate, long now) {
    pay(rate, now);
    return (long) ((place - paid) / rate * SECOND);
  }

  private void pay(long rate, long now) {
    paid = Math.min(paid + (now - paidAt) / SECOND * rate, booked + rate * BURST_SECONDS);
    paidAt = now;
  }

  /** Ends a window and begins the next. */
  Used endWindow(long now) {
    double seconds = Math.max(1, now - windowAt) / SECOND;
    double spent = Math.min(paid, (double) booked);
    var used =
        new Used(
            (long) ((spent - paidBeforeWindow) / seconds),
            (long) ((bytes - bytesBeforeWindow) / seconds));
    windowAt = now;
    paidBeforeWindow = spent;
    bytesBeforeWindow = bytes;
    return used;
  }
}
