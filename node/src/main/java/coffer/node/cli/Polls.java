package coffer.node.cli;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The pauses of a command that waits. Each call is audited, so a wait of days asks seldom. */
final class Polls {
  private static final long PAUSE_MIN_NS = Duration.ofMillis(500).toNanos();
  private static final long PAUSE_MAX_NS = Duration.ofSeconds(15).toNanos();

  /** A command returns at most this fraction of its time too late. */
  private static final int LATENESS = 20;

  private final long startNanos = System.nanoTime();

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  void pause() {
    LockSupport.parkNanos(Math.clamp(elapsed().toNanos() / LATENESS, PAUSE_MIN_NS, PAUSE_MAX_NS));
  }
}
