package coffer.simulation.scheduler;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A virtual thread whose turns the {@link Scheduler} decides. */
final class SimulatedThread implements Executor {
  private final SimulatedProcess process;
  private final long number;
  private final Thread virtual;
  private Thread identity;
  private @Nullable Runnable continuation;
  private boolean leavesWaitSet;

  SimulatedThread(SimulatedProcess process, long number, @Nullable String name, Runnable task) {
    this.process = process;
    this.number = number;
    virtual = VirtualThreads.create(this, name, task);
    identity = virtual;
  }

  /** The JDK calls this whenever the thread can go on. */
  @Override
  public void execute(Runnable next) {
    continuation = next;
    if (process.isAlive() || leavesWaitSet) {
      Scheduler.current().submit(this);
    }
  }

  void runTurn() {
    if (leavesWaitSet || (process.isAlive() && !process.suspends(this))) {
      leavesWaitSet = false;
      continuation.run();
      if (!virtual.isAlive()) {
        process.ended(this);
      }
    }
  }

  /**
   * Lets the thread of a dead process be collected. The JVM keeps a thread in {@code Object.wait}
   * for ever, and with it the whole node. So it gets one more turn, which {@link ThreadPatches}
   * ends before the wait returns.
   */
  void abandon() {
    if (VirtualThreads.isInWaitSet(virtual)) {
      leavesWaitSet = true;
      virtual.interrupt();
    }
  }

  /** Makes a node's code see this platform thread as the current one. */
  void standInFor(Thread platform) {
    identity = platform;
  }

  Thread identity() {
    return identity;
  }

  Thread virtual() {
    return virtual;
  }

  SimulatedProcess process() {
    return process;
  }

  long number() {
    return number;
  }
}
