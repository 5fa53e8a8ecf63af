package coffer.bench.large;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The times of two operations that are measured in turns, so that what disturbs the machine meets
 * both.
 *
 * @param firstMillis median of the first
 * @param secondMillis median of the second
 */
record Pairs(double firstMillis, double secondMillis) {
  /** An operation with the number of its turn, from 0. */
  @FunctionalInterface
  interface Step {
    void run(int turn) throws IOException;
  }

  /** Measures both operations, after as many turns of warm-up as are measured. */
  static Pairs measure(int turns, Step first, Step second) throws IOException {
    var times = List.of(new ArrayList<Double>(), new ArrayList<Double>());
    for (int turn = 0; turn < 2 * turns; turn++) {
      double one = millis(first, turn);
      double other = millis(second, turn);
      if (turn >= turns) {
        times.get(0).add(one);
        times.get(1).add(other);
      }
    }
    return new Pairs(median(times.get(0)), median(times.get(1)));
  }

  private static double millis(Step step, int turn) throws IOException {
    long start = System.nanoTime();
    step.run(turn);
    return (System.nanoTime() - start) / 1e6;
  }

  static double median(List<Double> times) {
    var sorted = new ArrayList<>(times);
    Collections.sort(sorted);
    return sorted.get(sorted.size() / 2);
  }

  /** Returns a line of the table of results. */
  String line(String name) {
    return "%-62s %8.2f %8.2f %6.2f"
        .formatted(name, firstMillis, secondMillis, secondMillis / firstMillis);
  }
}
