package coffer.node.runtime.scrub;

import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Throttle;
import java.time.Duration;

/**
 * When a scrub rests, how fast it must be, and whether it is behind. Pure. A pass should end within
 * a period of the end of the one before.
 *
 * @param total the {@link #weight} of all items
 * @param pause the least rest between two passes
 */
record ScrubPlan(ScrubPosition position, long total, PaceLimits limits, Duration pause) {
  /** Rests bring the average down to this, unless the period asks for more. */
  private static final long AVERAGE_BYTES_PER_MS = (8L << 20) / 1000;

  /** A store that takes no longer at the average rate is read after each start. */
  private static final long SMALL_MS = Duration.ofHours(1).toMillis();

  /** The rest of the period is a reserve. */
  private static final double AIM = 0.9;

  /** The measure of progress: at least what the throttle counts, and known from totals alone. */
  static long weight(long items, long bytes) {
    return bytes + items * Throttle.STEP_BYTES_MIN;
  }

  /** How long until the next pass begins; not above 0 if it is due or under way. */
  long restLeftMs() {
    boolean urgent = needed() > limits.scrub().cap() / 2;
    return position.pass().isPresent() || position.last().endedAt() == 0 || urgent
        ? 0
        : restMs() - position.ageMs();
  }

  /** Leaves half of the period to the next pass, which may meet busier clients. */
  private long restMs() {
    var last = position.last();
    long cycle = Math.min(last.bytes() / AVERAGE_BYTES_PER_MS + pause.toMillis(), periodMs() / 2);
    return Math.max(cycle - last.ranMs(), Math.min(pause.toMillis(), periodMs() / 10));
  }

  /** Whether a node that starts now skips what is left of the rest. */
  boolean dueAtStart(long now) {
    var last = position.last();
    long since = now - last.endedAt();
    return last.bytes() / AVERAGE_BYTES_PER_MS <= SMALL_MS || since < 0 || since >= restMs();
  }

  /** The rate in bytes per second at which the pass ends in time. */
  long needed() {
    double seconds = (periodMs() * AIM - position.ageMs()) / 1000;
    return seconds < 1 ? limits.scrub().cap() : (long) (left() / seconds);
  }

  /** Whether the period is over, or will be before the pass ends even at the cap. */
  boolean behind() {
    return position.ageMs() + 1000.0 * left() / limits.scrub().cap() > periodMs();
  }

  /** Of the pass that is under way; 100 only at its end, since items come and go meanwhile. */
  int percent() {
    return (int) Math.min(99, 100.0 * done() / Math.max(1, total));
  }

  /** Until the pass ends, by its rate so far or the one that it needs. */
  long secondsLeft() {
    long ranMs = position.pass().map(ScrubPosition.Pass::ranMs).orElse(0L);
    long sofar = (long) (1000.0 * done() / Math.max(1, ranMs));
    return left() / limits.scrub().nearest(Math.max(sofar, needed()));
  }

  private long done() {
    return position.pass().map(ScrubPosition.Pass::done).orElse(0L);
  }

  private long left() {
    return Math.max(0, total - done());
  }

  private long periodMs() {
    return limits.scrubPeriod().toMillis();
  }
}
