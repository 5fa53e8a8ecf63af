package coffer.bench.limit;

import coffer.bench.turn.InterleavedTurns;
import coffer.bench.turn.Metric;
import coffer.bench.turn.Side;
import coffer.bench.turn.Turn;
import coffer.bench.work.Case;
import coffer.bench.work.Load;
import java.io.IOException;
import java.util.List;

/**
 * The best turn of a side. Turns are repeated until there is no further gain, since JIT compilation
 * and other processes slow down single ones.
 *
 * @param rate operations/s of the fastest turn
 * @param cpuMicros CPU time per operation, of the turn with the least; NaN if unknown
 * @param bytes content per operation
 */
record PeakTurn(double rate, double cpuMicros, double bytes) {
  private static final int TURNS_MAX = 8;
  private static final int WITHOUT_GAIN = 2;
  private static final double GAIN = 1.05;

  /**
   * @param seconds duration of a turn
   */
  static PeakTurn of(Side side, Case testCase, Load load, int seconds)
      throws IOException, InterruptedException {
    var turns =
        new InterleavedTurns(
            List.of(side), load.unpaced(seconds), 1, InterleavedTurns.Order.ALTERNATING);
    var best = new PeakTurn(0, Double.NaN, 0);
    int withoutGain = 0;
    for (int i = 0; i < TURNS_MAX && withoutGain < WITHOUT_GAIN; i++) {
      var turn = turns.run(testCase, (done, by, number, each) -> {}).first().turns().getFirst();
      withoutGain = Metric.RATE.of(turn) > best.rate * GAIN ? 0 : withoutGain + 1;
      best = best.or(turn);
    }
    return best;
  }

  private PeakTurn or(Turn turn) {
    double cpu = Metric.CPU.of(turn);
    return new PeakTurn(
        Math.max(rate, Metric.RATE.of(turn)),
        Double.isNaN(cpuMicros) ? cpu : Math.min(cpuMicros, cpu),
        (double) turn.bytes() / Math.max(1, turn.operations()));
  }
}
