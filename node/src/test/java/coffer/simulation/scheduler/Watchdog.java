package coffer.simulation.scheduler;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Ends the simulation's JVM when a thread never gives up its turn, or the parent process is gone.
 */
public final class Watchdog {
  private static final int STUCK_SECONDS = 120;

  private Watchdog() {}

  /** Starts a real thread. Call it before the first run. */
  public static void start() {
    Thread.ofPlatform().daemon().start(Watchdog::watch);
  }

  private static void watch() {
    var parent = ProcessHandle.current().parent().orElseThrow();
    long turns = -1;
    int stuckSeconds = 0;
    while (parent.isAlive() && stuckSeconds < STUCK_SECONDS) {
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
      long latest = Scheduler.latest().map(Scheduler::turns).orElse(0L);
      stuckSeconds = latest == turns ? stuckSeconds + 1 : 0;
      turns = latest;
    }
    System.out.println("a thread spins, or blocks in a way that is not simulated:");
    Scheduler.latest().map(Scheduler::running).stream()
        .flatMap(thread -> Stream.of(thread.virtual().getStackTrace()))
        .forEach(frame -> System.out.println("  at " + frame));
    Runtime.getRuntime().halt(2);
  }
}
