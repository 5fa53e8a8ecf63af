package coffer.rig.fault;

import java.io.IOException;
import java.time.Duration;

/** The wait for something that a node must do. */
final class Poll {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private Poll() {}

  /** One that throws does not hold yet. */
  interface Condition {
    boolean holds() throws IOException;
  }

  /**
   * Waits until a condition holds.
   *
   * @throws IOException if the time is over
   */
  static void until(String what, Duration atMost, Condition condition)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    var cause = "";
    while (System.nanoTime() < deadline) {
      try {
        if (condition.holds()) {
          return;
        }
        cause = "";
      } catch (IOException failed) {
        cause = ": " + failed.getMessage();
      }
      Thread.sleep(INTERVAL);
    }
    throw new IOException(
        "waited %d s in vain until %s%s".formatted(atMost.toSeconds(), what, cause));
  }
}
