package coffer.node.backup;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** The load of the machine's processors, or of those of its container, by other processes. */
final class OtherLoad {
  private static final double HIGH = 0.6;

  /** Shorter intervals say too little: the system counts in hundredths of a second. */
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private long measuredAt = System.nanoTime();
  private long ownTime = system.getProcessCpuTime();
  private boolean high;

  OtherLoad() {
    // Measures from here on.
    system.getCpuLoad();
  }

  synchronized boolean isHigh() {
    long now = System.nanoTime();
    long elapsed = now - measuredAt;
    if (elapsed >= INTERVAL_NS) {
      long used = system.getProcessCpuTime();
      double own = (double) (used - ownTime) / elapsed / system.getAvailableProcessors();
      high = system.getCpuLoad() - own > HIGH;
      measuredAt = now;
      ownTime = used;
    }
    return high;
  }
}
