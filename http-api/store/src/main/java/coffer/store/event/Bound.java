package coffer.store.event;

import java.time.Duration;
import java.time.Instant;

/**
 * The limits of each outbox of a target. A write whose event does not fit fails with SlowDown.
 *
 * @param seconds the age that an event may reach
 * @param bytes that its entries may take
 * @param refusesWrites whether an event of that age makes writes fail too. Otherwise it expires,
 *     and is counted as dropped
 */
public record Bound(long seconds, long bytes, boolean refusesWrites) {
  /** The detail that names the target in the SlowDown of a write that its bound has refused. */
  public static final String FULL_TARGET = "Target";

  /** As an age or a size, no limit. The index then takes events while its disk has room. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** That of a new webhook or site. */
  public static final Bound NONE = new Bound(UNLIMITED, UNLIMITED, true);

  /**
   * As stored for a new queue: four days, as in SQS, and the size that stands for no limit. Up to
   * release 0.5.0, webhooks and sites were stored with it too.
   */
  public static final Bound USUAL = new Bound(Duration.ofDays(4).toSeconds(), 1L << 30, false);

  /** What this stored bound means for a queue. */
  public Bound ofQueue() {
    return bytes == USUAL.bytes ? new Bound(seconds, UNLIMITED, refusesWrites) : this;
  }

  /** What it means for a webhook or site: only a size that the operator has chosen counts. */
  public Bound ofOperatorTarget() {
    return ofBytes(bytes == USUAL.bytes && !refusesWrites ? UNLIMITED : bytes);
  }

  /** That of a webhook or site with a limit of size. */
  public static Bound ofBytes(long bytes) {
    return new Bound(UNLIMITED, bytes, true);
  }

  /** Whether an event of that time is too old. */
  public boolean outlived(Instant event, Instant now) {
    return Duration.between(event, now).toSeconds() >= seconds;
  }
}
