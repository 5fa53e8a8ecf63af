package coffer.policy;

/** The error for an invalid policy document; the message names the faulty element. */
public final class PolicySyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public PolicySyntaxException(String message) {
    super(message, null, false, false);
  }
}
