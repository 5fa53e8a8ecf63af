package coffer.node.runtime.clock;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.LongSupplier;

/** A clock for timestamps that is never far behind the witnessed time. */
final class TimestampClock extends Clock {
  private final Clock clock;
  private final LongSupplier earliest;
  private final Duration apart;

  /**
   * @param earliest in ms since 1970; a clock before that is not trusted
   * @param apart the offset that is then added to it to get the time
   */
  TimestampClock(Clock clock, LongSupplier earliest, Duration apart) {
    this.clock = clock;
    this.earliest = earliest;
    this.apart = apart;
  }

  @Override
  public Instant instant() {
    var now = clock.instant();
    long from = earliest.getAsLong();
    return now.toEpochMilli() < from ? Instant.ofEpochMilli(from).plus(apart) : now;
  }

  @Override
  public ZoneId getZone() {
    return clock.getZone();
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return new TimestampClock(clock.withZone(zone), earliest, apart);
  }
}
