package coffer.store.lock;

import java.time.Instant;
import java.time.ZoneOffset;

/**
 * The retention that a bucket gives to new versions without one of their own.
 *
 * @param years whether the period is in calendar years instead of days
 */
public record DefaultRetention(Retention.Mode mode, int period, boolean years) {

  /** The retention of a version that is created now. */
  public Retention from(Instant now) {
    var created = now.atOffset(ZoneOffset.UTC);
    return new Retention(
        mode, (years ? created.plusYears(period) : created.plusDays(period)).toInstant());
  }
}
