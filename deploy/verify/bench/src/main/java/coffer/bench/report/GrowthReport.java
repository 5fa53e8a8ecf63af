package coffer.bench.report;

import coffer.bench.report.Chart.Point;
import coffer.bench.scale.Growth;
import coffer.bench.turn.Metric;
import coffer.bench.work.Case;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** The report on the growth of costs with nodes and objects. */
public final class GrowthReport {
  private static final List<Metric> COSTS = List.of(Metric.CPU, Metric.MEDIAN, Metric.P99);

  private final List<CaseReport> all;

  /**
   * @param all results of a scale run
   */
  public GrowthReport(List<CaseReport> all) {
    this.all = List.copyOf(all);
  }

  private List<Case> cases() {
    return all.stream().map(reported -> reported.measured().testCase()).distinct().toList();
  }

  private List<Integer> numbers(ToIntFunction<ScalePoint> of) {
    return all.stream()
        .map(reported -> of.applyAsInt(reported.where()))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the cost; NaN if it was not measured. */
  private double cost(Case testCase, Metric figure, int nodes, int objects) {
    return all.stream()
        .filter(reported -> reported.measured().testCase().equals(testCase))
        .filter(reported -> reported.where().equals(new ScalePoint(nodes, objects)))
        .mapToDouble(reported -> reported.measured().first().spread(figure).median())
        .findFirst()
        .orElse(Double.NaN);
  }

  /**
   * Prints a table per case and cost, with a row per number of nodes and a column per number of
   * objects. The last row and column contain the exponents.
   */
  public void print(PrintStream out) {
    var nodes = numbers(ScalePoint::nodes);
    var objects = numbers(ScalePoint::objects);
    for (var testCase : cases()) {
      for (var figure : COSTS) {
        out.println();
        out.printf("%s: %s; cost grows as n^e%n", testCase, figure.title());
        out.printf("%10s", "objects");
        objects.forEach(n -> out.printf(" %12d", n));
        out.printf(" %8s%n", "e");
        for (int some : nodes) {
          var row = new ArrayList<Growth.At>();
          objects.forEach(n -> row.add(new Growth.At(n, cost(testCase, figure, some, n))));
          out.printf("%4d nodes", some);
          row.forEach(at -> out.printf(" %12s", figure.text(at.cost())));
          out.printf(" %8s%n", exponent(row));
        }
        out.printf("%10s", "e");
        for (int n : objects) {
          var column = new ArrayList<Growth.At>();
          nodes.forEach(some -> column.add(new Growth.At(some, cost(testCase, figure, some, n))));
          out.printf(" %12s", exponent(column));
        }
        out.println();
      }
    }
  }

  private static String exponent(List<Growth.At> points) {
    double exponent = Growth.of(points).exponent();
    return Double.isNaN(exponent) ? "-" : "%.2f".formatted(exponent);
  }

  /** Returns plots of the tables with more than one point. */
  public List<Chart> charts() {
    var charts = new ArrayList<Chart>();
    var nodes = numbers(ScalePoint::nodes);
    var objects = numbers(ScalePoint::objects);
    for (var testCase : cases()) {
      for (var figure : COSTS) {
        if (objects.size() > 1) {
          charts.add(chart(testCase, figure, "objects", objects, nodes, "nodes", false));
        }
        if (nodes.size() > 1) {
          charts.add(chart(testCase, figure, "nodes", nodes, objects, "objects", true));
        }
      }
    }
    return charts;
  }

  private Chart chart(
      Case testCase,
      Metric figure,
      String along,
      List<Integer> numbers,
      List<Integer> others,
      String otherName,
      boolean alongNodes) {
    var lines = new ArrayList<List<Point>>();
    double most = 0;
    for (int other : others) {
      var line = new ArrayList<Point>();
      for (int n : numbers) {
        double cost =
            alongNodes ? cost(testCase, figure, n, other) : cost(testCase, figure, other, n);
        line.add(new Point(n, cost));
        most = Double.isNaN(cost) ? most : Math.max(most, cost);
      }
      lines.add(line);
    }
    var x =
        alongNodes
            ? Axis.linear(along, numbers.getLast())
            : Axis.powersOfTen(along, numbers.getFirst(), numbers.getLast());
    var chart = new Chart(testCase + ": " + figure.title(), x, Axis.linear(figure.title(), most));
    for (int i = 0; i < lines.size(); i++) {
      chart.line(others.get(i) + " " + otherName, lines.get(i));
    }
    return chart;
  }
}
