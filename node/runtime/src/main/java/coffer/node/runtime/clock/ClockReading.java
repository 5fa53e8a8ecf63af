package coffer.node.runtime.clock;

import java.time.Instant;

/**
 * The state of a node's clock, sent to other nodes and included in the status as JSON.
 *
 * @param now the clock, in ms since 1970
 * @param witnessed the time that the node has witnessed, likewise
 * @param confirmations how often operators have confirmed the clock
 * @param paused whether expiry is paused, since the clock is not trusted
 */
public record ClockReading(long now, long witnessed, int confirmations, boolean paused) {
  /** The reading of a node that does not report its clock. */
  public static final ClockReading NONE = new ClockReading(0, 0, 0, false);

  /** Seconds by which the clock is ahead of the witnessed time; negative if it is behind. */
  public long aheadSeconds() {
    return (now - witnessed) / 1000;
  }

  ClockReading after(long millis) {
    return new ClockReading(now + millis, witnessed + millis, confirmations, paused);
  }

  /** Whether both the clock and the witnessed time are near {@code clock}. */
  boolean confirms(long clock) {
    return near(now, clock) && near(witnessed, clock);
  }

  static boolean near(long one, long other) {
    return Math.abs(one - other) <= NodeClock.APART_MAX.toMillis();
  }

  Instant instant() {
    return Instant.ofEpochMilli(now);
  }
}
