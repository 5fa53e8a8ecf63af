package coffer.node.peer;

import java.io.Serial;

/** The failure of a call to another node. Its class says whether the call was carried out. */
public abstract sealed class PeerException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  private PeerException(String message) {
    super(message);
  }

  /** No handler has seen the call. */
  public static sealed class Unreached extends PeerException {
    @Serial private static final long serialVersionUID = 1L;

    public Unreached(String message) {
      super(message);
    }
  }

  /** The node runs, but its {@link PeerGate} does not let this one in, or not yet. */
  public static final class NotAdmitted extends Unreached {
    @Serial private static final long serialVersionUID = 1L;

    private NotAdmitted(String message) {
      super(message);
    }
  }

  /** The node has answered that it did not carry out the call. */
  public static final class Refused extends PeerException {
    @Serial private static final long serialVersionUID = 1L;

    private final PeerRefusal refusal;

    private Refused(PeerRefusal refusal, String message) {
      super(message);
      this.refusal = refusal;
    }

    public PeerRefusal refusal() {
      return refusal;
    }
  }

  /** The call may have been carried out, or still may be. */
  public static final class Unanswered extends PeerException {
    @Serial private static final long serialVersionUID = 1L;

    public Unanswered(String message) {
      super(message);
    }
  }

  /** The node has carried out the call, but its reply makes no sense. */
  public static final class Unreadable extends PeerException {
    @Serial private static final long serialVersionUID = 1L;

    public Unreadable(String message) {
      super(message);
    }
  }

  /** The failure of a call that a node has refused. */
  public static PeerException of(PeerRefusal refusal, String detail) {
    return switch (refusal) {
      case NOT_A_MEMBER, OUTDATED -> new NotAdmitted(refusal.text(detail));
      case STARTING -> new Refused(refusal, "it is starting");
      default -> new Refused(refusal, refusal.text(detail));
    };
  }

  /** The failure of a call that was refused with this HTTP status and body. */
  static PeerException ofResponse(int status, String body) {
    return of(PeerRefusal.of(status, body), body);
  }
}
