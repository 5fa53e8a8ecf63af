package coffer.node.runtime;

import java.io.IOException;

/** The way in which a long task waits, so that its owner can show the cause and end the wait. */
@FunctionalInterface
public interface Waiter {
  /** What a task waits for. It is polled, and may block briefly. */
  @FunctionalInterface
  interface Condition {
    boolean holds() throws IOException;
  }

  /**
   * Returns once the condition holds.
   *
   * @param cause completes the sentence "It waits for"
   * @throws IOException also if the task is to end
   */
  void until(String cause, Condition condition) throws IOException;
}
