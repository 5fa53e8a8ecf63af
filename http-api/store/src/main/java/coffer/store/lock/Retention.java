package coffer.store.lock;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The retention of an object version, which cannot be deleted before {@code until}.
 *
 * @param until in milliseconds
 */
public record Retention(Mode mode, Instant until) {

  /** The protection against those who may delete the version otherwise. */
  public enum Mode {
    /** Lifted for callers with the permission to bypass it. */
    GOVERNANCE,
    /** Lifted for nobody. The retention can be extended, but not shortened. */
    COMPLIANCE
  }

  public Retention {
    until = until.truncatedTo(ChronoUnit.MILLIS);
  }
}
