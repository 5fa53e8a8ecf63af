package coffer.bench.overload;

import java.io.IOException;
import java.util.TreeMap;

/**
 * The connections that a store needs.
 *
 * @param saturating the fewest that reach 0.9 of the best rate
 * @param best those with the best rate
 */
record Saturation(int saturating, int best) {
  private static final double NEAR = 0.9;
  private static final int CONNECTIONS_MAX = 128;

  /** The rate at a number of connections. */
  @FunctionalInterface
  interface Rates {
    double at(int connections) throws IOException, InterruptedException;
  }

  /** Doubles the connections until that has gained less than a tenth twice in a row. */
  static Saturation find(int fewest, Rates rates) throws IOException, InterruptedException {
    var measured = new TreeMap<Integer, Double>();
    int best = fewest;
    double highest = 0;
    for (int connections = fewest, flat = 0;
        flat < 2 && connections <= CONNECTIONS_MAX;
        connections *= 2) {
      double rate = rates.at(connections);
      measured.put(connections, rate);
      flat = rate * NEAR > highest ? 0 : flat + 1;
      if (rate > highest) {
        highest = rate;
        best = connections;
      }
    }
    double enough = NEAR * highest;
    measured.values().removeIf(rate -> rate < enough);
    return new Saturation(measured.firstKey(), best);
  }
}
