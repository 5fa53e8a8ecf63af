package coffer.audit;

/** Too many searches of the audit log wait for their turn. */
public final class AuditBusyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public AuditBusyException() {
    super("too many searches wait", null, false, false);
  }
}
