package coffer.http.iam;

/** An error that is specific to STS. */
public final class StsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Error codes of the AWS page "Common Errors" of the STS API reference. */
  enum Code {
    InvalidAction,
    MissingAction
  }

  private final Code code;

  StsException(Code code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  Code code() {
    return code;
  }
}
