package coffer.node.config;

/** An error that prevents the start, as one line for the operator without secrets. */
public final class StartException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StartException(String message) {
    // Without a stack trace, "java Program.java" fails while it prints an uncaught exception.
    super(message, null, false, true);
  }
}
