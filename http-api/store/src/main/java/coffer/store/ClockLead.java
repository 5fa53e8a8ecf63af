package coffer.store;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * How far the time of a store is ahead of the real time, by which clients sign. Only the nodes of a
 * lab have a lead.
 */
public interface ClockLead {
  ClockLead NONE = _ -> Duration.ZERO;

  /** The lead that the store had at a real time. Never blocks. */
  Duration at(Instant real);

  default Duration present() {
    return at(Instant.MAX);
  }

  /** Returns a clock that has this lead over another. */
  default Clock over(Clock real) {
    return equals(NONE) ? real : new LeadingClock(real, this);
  }

  /** The lead of a clock that {@link #over} has made; none for any other. */
  static ClockLead of(InstantSource clock) {
    return clock instanceof LeadingClock leading ? leading.lead() : NONE;
  }

  /**
   * The lead under which a client chose a deadline. Such a signature does not say when it was made,
   * so this assumes a lifetime of whole minutes, and takes the latest time that fits.
   *
   * @param now the time of the store
   */
  default Duration ofDeadline(Instant deadline, Instant now) {
    var real = now.minus(present());
    long age = Math.floorMod(real.getEpochSecond() - deadline.getEpochSecond(), 60);
    return at(real.minusSeconds(age));
  }
}
