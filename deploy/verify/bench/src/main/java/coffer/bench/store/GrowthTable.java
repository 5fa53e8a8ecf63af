package coffer.bench.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The figures at each size, and whether they grow more than they may. */
final class GrowthTable {
  private record Column(long size, Map<Figure, Double> figures) {}

  private final String unit;
  private final List<Figure> rows;
  private final List<Column> columns = new ArrayList<>();

  /**
   * @param unit what the sizes count
   */
  GrowthTable(String unit, List<Figure> rows) {
    this.unit = unit;
    this.rows = rows;
  }

  void add(long size, Map<Figure, Double> figures) {
    columns.add(new Column(size, Map.copyOf(figures)));
  }

  /** The worst growth from one size to the next, scaled to ten times the size. */
  double growth(Figure figure) {
    double worst = 0;
    for (int at = 1; at < columns.size(); at++) {
      var before = columns.get(at - 1);
      var after = columns.get(at);
      double ratio = value(after, figure) / value(before, figure);
      worst = Math.max(worst, Math.pow(ratio, 1 / Math.log10(1.0 * after.size / before.size)));
    }
    return worst;
  }

  private static double value(Column column, Figure figure) {
    return column.figures.getOrDefault(figure, Double.NaN);
  }

  /** False also if the figure is missing. */
  boolean holds(Figure figure) {
    return growth(figure) <= figure.growthMax;
  }

  boolean holds() {
    return rows.stream().allMatch(this::holds);
  }

  String text() {
    var text = new StringBuilder("%-46s".formatted(unit));
    columns.forEach(column -> text.append("%,12d".formatted(column.size)));
    text.append("  at ten times the %s%n".formatted(unit));
    for (var figure : rows) {
      text.append("%-46s".formatted(figure.label));
      columns.forEach(column -> text.append("%,12.0f".formatted(value(column, figure))));
      text.append(columns.size() > 1 ? verdict(figure) : "").append(System.lineSeparator());
    }
    return text.toString();
  }

  private String verdict(Figure figure) {
    var growth = "  %.2f".formatted(growth(figure));
    return Double.isInfinite(figure.growthMax)
        ? growth
        : "%s (%s %s)".formatted(growth, holds(figure) ? "at most" : "MORE THAN", figure.growthMax);
  }
}
