package coffer.bench.turn;

import java.util.ArrayList;
import java.util.List;

/**
 * The median and the range of some values. There is no mean, since a single disturbed turn would
 * change it.
 *
 * @param median NaN if a value is unknown
 */
public record Spread(double median, double low, double high) {

  /** Creates the spread of at least one value. */
  public static Spread of(List<Double> values) {
    if (values.stream().anyMatch(value -> value.isNaN())) {
      return new Spread(Double.NaN, Double.NaN, Double.NaN);
    }
    var sorted = values.stream().sorted().toList();
    int half = sorted.size() / 2;
    double median =
        sorted.size() % 2 == 1 ? sorted.get(half) : (sorted.get(half - 1) + sorted.get(half)) / 2;
    return new Spread(median, sorted.getFirst(), sorted.getLast());
  }

  /**
   * Creates the spread of the ratios of the second side to the first, for each pair of turns.
   * Adjacent turns have similar conditions, so that their ratio varies less than either value.
   */
  public static Spread ofRatios(List<Double> first, List<Double> second) {
    return of(ratios(first, second));
  }

  /** Divides each value of the second side by that of the first side in the same round. */
  static List<Double> ratios(List<Double> first, List<Double> second) {
    var ratios = new ArrayList<Double>();
    for (int i = 0; i < first.size(); i++) {
      ratios.add(second.get(i) / first.get(i));
    }
    return ratios;
  }

  /**
   * Creates the median of at least one value with its 95 % confidence interval, which narrows with
   * more turns where the range widens. It is the range for up to eight values.
   */
  public static Spread ofMedian(List<Double> values) {
    if (values.contains(Double.NaN)) {
      return of(values);
    }
    var sorted = values.stream().sorted().toList();
    int count = sorted.size();
    // The number of values below the true median is binomial, with a deviation of √count / 2.
    int outside = Math.max(0, (int) ((count - 1) / 2.0 - 0.98 * Math.sqrt(count)));
    return of(sorted.subList(outside, count - outside));
  }

  /**
   * Creates an estimate, in the place of the median, with its 95 % confidence interval by the
   * jackknife.
   *
   * @param partial the same estimate without each of at least five rounds in turn
   */
  static Spread ofJackknife(double estimate, List<Double> partial) {
    double freedom = partial.size() - 1;
    double mean = partial.stream().mapToDouble(one -> one).average().orElseThrow();
    double squares = partial.stream().mapToDouble(one -> (one - mean) * (one - mean)).sum();
    // This approximates the quantile of Student's t.
    double quantile = 1.96 + 2.4 / freedom + 3 / (freedom * freedom);
    double margin = quantile * Math.sqrt(squares * freedom / partial.size());
    return new Spread(estimate, estimate - margin, estimate + margin);
  }

  /** Whether all values are on the same side of 1, the minimum requirement for a difference. */
  public boolean clear() {
    return low > 1 || high < 1;
  }
}
