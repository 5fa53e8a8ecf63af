package coffer.bench.turn;

import coffer.bench.work.Case;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The results of all turns of a case.
 *
 * @param sides the sides, in the order of their turns
 */
public record CaseResult(Case testCase, List<SideResult> sides) {
  public CaseResult {
    sides = List.copyOf(sides);
  }

  /** The turns of a side, in order. */
  public record SideResult(String name, List<Turn> turns) {
    public SideResult {
      turns = List.copyOf(turns);
    }

    public Spread spread(Metric figure) {
      return figure.over(turns);
    }

    /** Returns a cost for each byte of content in all turns, so that rare work counts too. */
    public double perByte(ToDoubleFunction<Turn> cost) {
      return turns.stream().mapToDouble(cost).sum() / turns.stream().mapToLong(Turn::bytes).sum();
    }

    /** Returns the CPU time of all turns for each byte of content, in µs. */
    public double cpuMicrosPerByte() {
      return perByte(turn -> turn.cpuMicros() * turn.operations());
    }

    private SideResult without(int round) {
      var others = new ArrayList<>(turns);
      others.remove(round);
      return new SideResult(name, others);
    }

    private List<Double> values(Metric figure) {
      return turns.stream().map(figure::of).toList();
    }
  }

  public SideResult first() {
    return sides.getFirst();
  }

  /** Returns the ratio of the side at {@code index} to the first, for each pair of turns. */
  public Spread ratio(int index, Metric figure) {
    return Spread.ofRatios(first().values(figure), sides.get(index).values(figure));
  }

  /**
   * Returns the ratio of a side's whole CPU time per byte to that of the first, with its 95 %
   * confidence interval. Unlike a median, it includes work that only some turns have, such as
   * collections of garbage.
   */
  public Spread cpuPerByteRatio(int index) {
    var side = sides.get(index);
    return Spread.ofJackknife(
        side.cpuMicrosPerByte() / first().cpuMicrosPerByte(),
        IntStream.range(0, side.turns.size())
            .mapToObj(
                round ->
                    side.without(round).cpuMicrosPerByte()
                        / first().without(round).cpuMicrosPerByte())
            .toList());
  }

  /** Returns the median of {@link #ratio} with its 95 % confidence interval. */
  public Spread ratioInterval(int index, Metric figure) {
    return Spread.ofMedian(Spread.ratios(first().values(figure), sides.get(index).values(figure)));
  }
}
