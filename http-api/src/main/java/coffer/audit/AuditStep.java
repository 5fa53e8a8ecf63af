package coffer.audit;

import java.util.List;

/**
 * What a node found in its audit log by reading a limited part of it backwards.
 *
 * @param from where it began, as a text of {@link AuditPosition}
 * @param next where to go on; empty when nothing older is left
 * @param reached the earliest time that was read, in seconds since 1970
 */
public record AuditStep(String from, List<Found> events, String next, long reached) {

  /**
   * An event.
   *
   * @param position before it
   */
  public record Found(AuditEvent event, String position) {}

  public AuditStep {
    events = List.copyOf(events);
  }

  boolean isLast() {
    return next.isEmpty();
  }
}
