package coffer.node.start;

import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.clock.Uptime;
import coffer.store.ClockLead;
import java.time.Clock;
import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * The sources of a node's time, from which its {@link NodeClock} learns what it may trust.
 *
 * @param wall the machine's clock, which may jump
 * @param lead by which a lab has advanced the time that clients see
 * @param retention turns the trusted time into the one by which the index ends retention
 */
public record Clocks(Clock wall, Uptime uptime, ClockLead lead, UnaryOperator<Instant> retention) {
  /** Clocks that nobody advances. */
  public static Clocks of(Clock wall, Uptime uptime) {
    return new Clocks(wall, uptime, ClockLead.NONE, UnaryOperator.identity());
  }

  /** The time that clients see. */
  Clock ofClients() {
    return lead.over(wall);
  }
}
