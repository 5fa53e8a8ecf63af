package coffer.http.server;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The decision whether this process has been at work lately, by its CPU time. Thread-safe. */
final class ProcessLoad {
  private static final long PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

  /** The machine may be shared with other nodes and with clients. */
  private static final double BUSY_SHARE = 0.2;

  private final LongSupplier nanoTime;
  private final LongSupplier cpuNanos;
  private final int cores;
  private long readAt;
  private long used;
  private boolean busy;

  ProcessLoad(LongSupplier nanoTime, LongSupplier cpuNanos, int cores) {
    this.nanoTime = nanoTime;
    this.cpuNanos = cpuNanos;
    this.cores = cores;
    readAt = nanoTime.getAsLong() - 2 * PERIOD_NANOS;
  }

  static ProcessLoad ofThisProcess() {
    return new ProcessLoad(
        System::nanoTime,
        () ->
            ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime(),
        Runtime.getRuntime().availableProcessors());
  }

  /** True also for the first second after a time without questions, of which nothing is known. */
  synchronized boolean isBusy() {
    long now = nanoTime.getAsLong();
    long passed = now - readAt;
    if (passed >= PERIOD_NANOS) {
      long total = cpuNanos.getAsLong();
      busy = passed >= 2 * PERIOD_NANOS || total - used >= BUSY_SHARE * cores * passed;
      readAt = now;
      used = total;
    }
    return busy;
  }
}
