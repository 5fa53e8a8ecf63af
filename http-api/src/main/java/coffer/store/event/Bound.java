package coffer.store.event;

import java.time.Duration;
import java.time.Instant;

/**
 * The limits of each outbox of a target.
 *
 * @param seconds the age that an event may reach
 * @param bytes that its entries may take
 * @param refusesWrites whether a full outbox makes writes fail with SlowDown. Otherwise old events
 *     expire and new ones that do not fit are dropped, and both are counted
 */
public record Bound(long seconds, long bytes, boolean refusesWrites) {
  /** The detail that names the target in the SlowDown of a write that its bound has refused. */
  public static final String FULL_TARGET = "Target";

  /** Four days, as in SQS, and room for about four million events. */
  public static final Bound USUAL = new Bound(Duration.ofDays(4).toSeconds(), 1L << 30, false);

  /** Whether an event of that time is too old. */
  public boolean outlived(Instant event, Instant now) {
    return Duration.between(event, now).toSeconds() >= seconds;
  }
}
