package coffer.node.runtime.pace;

/** What background work asks before or after each step. Safe for use by several threads. */
@FunctionalInterface
public interface Throttle {
  /**
   * The least that a step counts as, in bytes: a tiny one still costs a seek, a call or a flush.
   */
  long STEP_BYTES_MIN = 32 << 10;

  /** Never waits. */
  Throttle NONE = bytes -> {};

  /** Counts a step that reads or writes so many bytes, and waits until earlier ones are paid. */
  void take(long bytes) throws InterruptedException;
}
