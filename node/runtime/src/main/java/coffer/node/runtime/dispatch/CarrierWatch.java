package coffer.node.runtime.dispatch;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way out of a deadlock of JDK 25. A virtual thread keeps its carrier while it loads a class.
 * If all carriers wait that way for a lock that is due to another virtual thread, that one never
 * runs, and soon every thread that needs a class waits too. So while no virtual thread runs, this
 * adds carriers. For one platform thread.
 */
public final class CarrierWatch {
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(CarrierWatch.class);
  private static final VirtualThreadSchedulerMXBean SCHEDULER =
      ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  private static final int USUAL = SCHEDULER.getParallelism();
  private static final int ADDED_MAX = 256;

  /** The scheduler starts a carrier only when a task finds its queue empty, or fills it. */
  private static final int NUDGES = 1024;

  // Made ahead, since a check must load no class, and take no lock of the logger.
  private static final Runnable NOTHING = () -> {};
  private static final Runnable REPORT =
      () -> LOG.info("virtual threads had stalled, and got more carrier threads for a moment");

  static {
    // Links what a stall needs, while that is possible.
    SCHEDULER.setParallelism(USUAL);
  }

  private Thread probe = Thread.startVirtualThread(NOTHING);
  private int added;

  /** Adds carriers if the last check's virtual thread has not run, and else takes them back. */
  public void check() {
    if (!probe.isAlive()) {
      if (added > 0) {
        added = 0;
        SCHEDULER.setParallelism(USUAL);
        Thread.startVirtualThread(REPORT);
      }
      probe = Thread.startVirtualThread(NOTHING);
    } else if (added < ADDED_MAX) {
      added = Math.max(2, 2 * added);
      SCHEDULER.setParallelism(USUAL + added);
      for (int nudge = 0; nudge < NUDGES; nudge++) {
        Thread.startVirtualThread(NOTHING);
      }
    }
  }
}
