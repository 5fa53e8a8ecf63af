package coffer.kms.rootkey;

import org.jspecify.annotations.NullMarked;

/** The lack of a secret that systemd provides only while its service runs. */
@NullMarked
public final class AbsentCredentialException extends RootKeyException {
  private static final long serialVersionUID = 1L;

  AbsentCredentialException(String message) {
    super(message);
  }
}
