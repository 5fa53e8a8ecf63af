package coffer.worker;

/** The refusal of {@link CrashCounts} to begin some work now. Its message is for the operator. */
public final class DeferredException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean suspended;

  DeferredException(String message, boolean suspended) {
    super(message, null, false, false);
    this.suspended = suspended;
  }

  /** Whether the work is taken for the cause of the crashes. If not, it waits a minute at most. */
  public boolean isSuspended() {
    return suspended;
  }
}
