package coffer.store.job;

/**
 * A reason for which a whole job fails, as DescribeJob shows it. After any other exception the step
 * of the job is tried again.
 */
public final class JobException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String code;

  /**
   * @param code the FailureCode, such as {@code AccessDenied}
   * @param reason the FailureReason, of which 256 characters are kept
   */
  public JobException(String code, String reason) {
    super(reason, null, false, false);
    this.code = code;
  }

  public String code() {
    return code;
  }
}
