package coffer.node.peer;

import coffer.stage.StageFailure;
import java.io.Serial;

/** Thrown when a call to another node failed or was refused. */
public final class PeerException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  /** The outcome of the call, as far as known. */
  public enum Kind {
    /** The call did not reach the node, and was certainly not carried out. */
    UNREACHED,
    /** The call may have been carried out, or still may be. */
    UNKNOWN,
    /** The node refused to carry out the call, see {@link #status}. */
    REFUSED
  }

  private final Kind kind;
  private final int status;

  public PeerException(Kind kind, int status, String message) {
    super(message);
    this.kind = kind;
    this.status = status;
  }

  /** Whether the failure of a stage is a refusal with this status. */
  public static boolean hasStatus(Throwable failure, int status) {
    return StageFailure.cause(failure) instanceof PeerException refused && refused.status == status;
  }

  public Kind kind() {
    return kind;
  }

  /** The HTTP status of a refusal, else 0. */
  public int status() {
    return status;
  }
}
