package coffer.store;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

/** A clock that is ahead of another by a {@link ClockLead}. */
final class LeadingClock extends Clock {
  private final Clock real;
  private final ClockLead lead;

  LeadingClock(Clock real, ClockLead lead) {
    this.real = real;
    this.lead = lead;
  }

  ClockLead lead() {
    return lead;
  }

  @Override
  public Instant instant() {
    return real.instant().plus(lead.present());
  }

  @Override
  public ZoneId getZone() {
    return real.getZone();
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return new LeadingClock(real.withZone(zone), lead);
  }
}
