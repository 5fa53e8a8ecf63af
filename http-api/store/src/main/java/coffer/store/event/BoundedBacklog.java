package coffer.store.event;

import java.time.Instant;
import java.util.Optional;

/**
 * A backlog with its limits.
 *
 * @param bound empty if the target does not exist
 */
public record BoundedBacklog(Backlog backlog, Optional<Bound> bound) {
  /** Room for an event with a long key and much metadata. */
  private static final int EVENT_BYTES = 4096;

  /** Whether writes that cause an event for it get SlowDown, or are about to. */
  public boolean refusesWrites(Instant now) {
    return bound
        .filter(of -> backlog.entries() > 0)
        .filter(
            of ->
                backlog.bytes() + EVENT_BYTES > of.bytes()
                    || (of.refusesWrites()
                        && backlog.oldest().filter(time -> of.outlived(time, now)).isPresent()))
        .isPresent();
  }
}
