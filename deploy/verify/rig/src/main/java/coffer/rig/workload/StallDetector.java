package coffer.rig.workload;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A detector of pauses of the rig's own process, which would look like pauses of the cluster. */
public final class StallDetector implements AutoCloseable {
  private static final long TICK_NANOS = Duration.ofMillis(20).toNanos();

  private volatile long longestNanos;
  private volatile boolean closed;

  private StallDetector() {
    Thread.ofPlatform().daemon().name("stalls").start(this::watch);
  }

  /** Starts a detector. */
  public static StallDetector watching() {
    return new StallDetector();
  }

  private void watch() {
    long last = System.nanoTime();
    while (!closed) {
      LockSupport.parkNanos(TICK_NANOS);
      long now = System.nanoTime();
      longestNanos = Math.max(longestNanos, now - last - TICK_NANOS);
      last = now;
    }
  }

  public Duration longest() {
    return Duration.ofNanos(longestNanos);
  }

  @Override
  public void close() {
    closed = true;
  }
}
