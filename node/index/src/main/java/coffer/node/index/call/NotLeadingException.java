package coffer.node.index.call;

import java.io.Serial;

/**
 * Thrown when this replica does not lead its group, or no longer: the call must be retried,
 * elsewhere or later. A write may have been applied nevertheless.
 */
public final class NotLeadingException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  /** Has no stack trace, since it is an expected condition. */
  public NotLeadingException() {
    super("this replica does not lead", null, false, false);
  }
}
