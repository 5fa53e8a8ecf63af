package coffer.bench.endurance;

import java.util.List;

/**
 * The means of a figure in the second and the last third of a run. The first third is left out,
 * because caches and logs fill then.
 */
record Trend(double middle, double last) {
  private static final double GROWTH_MAX = 1.1;

  static Trend of(List<Long> samples) {
    int count = samples.size();
    return new Trend(
        mean(samples.subList(count / 3, 2 * count / 3)),
        mean(samples.subList(2 * count / 3, count)));
  }

  private static double mean(List<Long> samples) {
    return samples.stream().mapToLong(Long::longValue).average().orElse(Double.NaN);
  }

  /** A figure of 0 was not measured. */
  boolean isFlat() {
    return last > 0 && last <= GROWTH_MAX * middle;
  }
}
