package coffer.node.config.seal;

import coffer.kms.rootkey.RootKeyException;
import org.jspecify.annotations.NullMarked;

/** A token's refusal of a PIN, now or earlier. Only the operator can help, and no restart. */
@NullMarked
public final class RefusedPinException extends RootKeyException {
  /** The exit status that says so, of Coffer and of a seal's command: EX_NOPERM of sysexits.h. */
  public static final int EXIT_STATUS = 77;

  private static final long serialVersionUID = 1L;

  RefusedPinException(String message) {
    super(message);
  }
}
