package coffer.store.event;

import java.time.Instant;
import java.util.Optional;

/**
 * What waits in an outbox, and what it has lost.
 *
 * @param bytes of the entries, which the {@link Bound} limits
 * @param objectBytes the sum of their {@link Event#createdBytes}
 * @param oldest the time of the first entry
 * @param dropped events that expired in a queue, or that no target would take
 * @param settled how many of those were {@link Outboxes#settle made up for or acknowledged}
 */
public record Backlog(
    String outbox,
    long entries,
    long bytes,
    long objectBytes,
    Optional<Instant> oldest,
    long dropped,
    long settled,
    Optional<Instant> lastDrop) {
  /** That of an outbox that has had no event lately. */
  public static Backlog none(String outbox) {
    return new Backlog(outbox, 0, 0, 0, Optional.empty(), 0, 0, Optional.empty());
  }
}
