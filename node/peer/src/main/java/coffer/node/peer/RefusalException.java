package coffer.node.peer;

import java.io.Serial;

/**
 * Thrown by a handler that does not carry out a call. It is no {@link PeerException}, so that the
 * refusal of a third node, which a handler has called, cannot pass for the handler's own.
 */
public final class RefusalException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1L;

  private final PeerRefusal refusal;

  RefusalException(PeerRefusal refusal, String detail) {
    super(detail, null, false, false);
    this.refusal = refusal;
  }

  public PeerHandler.Answer.Refused answer() {
    return new PeerHandler.Answer.Refused(refusal, String.valueOf(getMessage()));
  }
}
