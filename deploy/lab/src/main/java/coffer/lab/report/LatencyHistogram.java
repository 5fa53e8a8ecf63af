package coffer.lab.report;

import java.time.Duration;

/** Counts of latencies, in steps of a sixteenth of their size. Not thread-safe. */
final class LatencyHistogram {
  private static final int STEPS_BITS = 4;
  private static final int STEPS = 1 << STEPS_BITS;
  private static final double MICROS_PER_MS = 1000;

  private final long[] counts = new long[(Long.SIZE - STEPS_BITS) * STEPS];
  private long count;
  private long max;

  void add(Duration latency) {
    long micros = Math.max(0, latency.toNanos() / 1000);
    counts[slot(micros)]++;
    count++;
    max = Math.max(max, micros);
  }

  private static int slot(long micros) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(micros);
    int shift = Math.max(0, bits - STEPS_BITS - 1);
    return shift * STEPS + (int) (micros >>> shift);
  }

  /** Returns the greatest value that falls into a slot. */
  private static long value(int slot) {
    int shift = Math.max(0, slot / STEPS - 1);
    return ((slot - (long) shift * STEPS + 1) << shift) - 1;
  }

  double max() {
    return max / MICROS_PER_MS;
  }

  /** Returns the latency in ms that the share of all does not exceed. */
  double percentile(double share) {
    long rank = (long) Math.ceil(share * count);
    long seen = 0;
    for (int i = 0; i < counts.length && rank > 0; i++) {
      seen += counts[i];
      if (seen >= rank) {
        return Math.min(value(i), max) / MICROS_PER_MS;
      }
    }
    return 0;
  }

  Report.Latency row(String operation, String zone, long failed) {
    return new Report.Latency(
        operation, zone, count, percentile(0.5), percentile(0.9), percentile(0.99), max(), failed);
  }
}
