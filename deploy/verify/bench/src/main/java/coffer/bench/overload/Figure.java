package coffer.bench.overload;

import java.util.Locale;

/** What is measured in a run, in the order of the table. */
enum Figure {
  CONNECTIONS("connections", 0),
  RATE("successful MB/s", 2),
  SHARE_OF_BEST("share of the best rate", 2),
  SLOW_DOWNS("SlowDowns", 0),
  OTHER_ERRORS("other errors", 0),
  FAILED_TRANSFERS("failed transfers", 0),
  ELECTIONS("elections", 0),
  RESTARTS("restarts", 0),
  FALSE_CONDITIONS("false conditions", 0),
  READY_SECONDS("slowest /-/ready, s", 2),
  STATUS_SECONDS("slowest /-/status, s", 2),
  RESIDENT_MIB("resident MiB of a node", 0),
  WRITTEN_PER_BYTE("bytes written per byte", 2),
  PAUSE_SECONDS("longest JVM pause, s", 2),
  RECOVERY_SECONDS("normal latency after, s", 1),
  NORMAL_P99_MILLIS("normal p99, ms", 1),
  FROZEN_P99_MILLIS("p99 while frozen, ms", 1),
  P99_RATIO("times the normal p99", 2),
  WRITE_PAUSE_SECONDS("writes resume after, s", 2);

  private final String label;
  private final int decimals;

  Figure(String label, int decimals) {
    this.label = label;
    this.decimals = decimals;
  }

  String label() {
    return label;
  }

  /** Formats a value. Infinity stands for something that was awaited in vain. */
  String text(double value) {
    return Double.isInfinite(value)
        ? "never"
        : String.format(Locale.ROOT, "%." + decimals + "f", value);
  }
}
