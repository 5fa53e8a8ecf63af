package coffer.bench.scale;

import java.util.List;

/**
 * The growth of a cost with a number n: the exponent e of cost = c n^e, by the least squares of the
 * logarithms. 0 is constant, 1 is linear, and 0.1 means 25 % more for ten times the number.
 *
 * @param exponent NaN if fewer than two costs are known
 */
public record Growth(double exponent) {

  /** A cost at a number of nodes or objects; NaN if unknown. */
  public record At(double number, double cost) {}

  public static Growth of(List<At> points) {
    var known = points.stream().filter(at -> at.cost() > 0).toList();
    double meanX = known.stream().mapToDouble(at -> Math.log(at.number())).average().orElse(0);
    double meanY = known.stream().mapToDouble(at -> Math.log(at.cost())).average().orElse(0);
    double product = 0;
    double square = 0;
    for (var at : known) {
      double x = Math.log(at.number()) - meanX;
      product += x * (Math.log(at.cost()) - meanY);
      square += x * x;
    }
    return new Growth(square == 0 ? Double.NaN : product / square);
  }
}
