package coffer.node.peer.tls;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when certificates cannot be read, written or created. The message is for the operator and
 * contains no secret.
 */
public final class TlsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TlsException(String message) {
    super(message);
  }

  public TlsException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
