package coffer.node.index.log;

import org.jspecify.annotations.Nullable;

/** Thrown when an entry was not acknowledged. */
public final class ProposalException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean maybeApplied;

  public ProposalException(String message, boolean maybeApplied, @Nullable Throwable cause) {
    super(message, cause);
    this.maybeApplied = maybeApplied;
  }

  /** False when the entry certainly has no effect, now or later. */
  public boolean maybeApplied() {
    return maybeApplied;
  }
}
