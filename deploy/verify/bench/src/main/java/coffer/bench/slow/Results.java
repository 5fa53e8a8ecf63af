package coffer.bench.slow;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The measurements of all stores beside the targets. The first store is judged. */
public final class Results {
  private record Column(String store, Measurement measured) {}

  private final Map<Scenario, List<Column>> tables = new EnumMap<>(Scenario.class);
  private final Map<Figure, Double> atMost = new EnumMap<>(Figure.class);
  private final Map<Figure, Double> atLeast =
      Map.of(Figure.COMPLETE, 1.0, Figure.PUT_SHARE, 0.9, Figure.GET_SHARE, 0.9);

  /**
   * @param budgetMib the memory budget of a node; empty if the benchmark does not start the nodes
   */
  public Results(Optional<Long> budgetMib) {
    for (var failures :
        List.of(
            Figure.REFUSED, Figure.CUT, Figure.WRONG, Figure.NOT_PAUSED, Figure.FAST_FAILURES)) {
      atMost.put(failures, 0.0);
    }
    atMost.put(Figure.READ_PER_BYTE, 2.0);
    for (var memory : List.of(Figure.HEAP_MIB, Figure.RESIDENT_MIB)) {
      budgetMib.ifPresent(mib -> atMost.put(memory, mib.doubleValue()));
    }
  }

  void add(Scenario scenario, String store, Measurement measured) {
    tables.computeIfAbsent(scenario, _ -> new ArrayList<>()).add(new Column(store, measured));
  }

  /** Returns the figures that miss their targets, or that have one and were not measured. */
  public List<String> missed() {
    var missed = new ArrayList<String>();
    tables.forEach(
        (scenario, columns) ->
            scenario.rows().stream()
                .filter(figure -> !holds(figure, columns.getFirst().measured.get(figure)))
                .forEach(figure -> missed.add(scenario.word() + ": " + figure.label)));
    return missed;
  }

  private boolean holds(Figure figure, double value) {
    var low = atLeast.get(figure);
    var high = atMost.get(figure);
    return (low == null || value >= low) && (high == null || value <= high);
  }

  private String target(Figure figure) {
    var low = atLeast.get(figure);
    var high = atMost.get(figure);
    if (high != null) {
      return high > 0 ? "<= " + figure.text(high) : "0";
    }
    return low == null ? "" : ">= " + figure.text(low);
  }

  /** Returns a scenario's table, with a column for each store that has run it so far. */
  String table(Scenario scenario) {
    var columns = tables.getOrDefault(scenario, List.of());
    var text = new StringBuilder("%n%-32s %8s".formatted(scenario.word(), "target"));
    columns.forEach(column -> text.append(" %12s ".formatted(column.store)));
    for (var figure : scenario.rows()) {
      text.append("%n%-32s %8s".formatted(figure.label, target(figure)));
      for (int number = 0; number < columns.size(); number++) {
        double value = columns.get(number).measured.get(figure);
        var mark = number == 0 && !holds(figure, value) ? "!" : " ";
        text.append(" %12s%s".formatted(figure.text(value), mark));
      }
    }
    for (var column : columns) {
      column
          .measured
          .notes()
          .forEach(note -> text.append("%n%s, %s".formatted(column.store, note)));
    }
    return text.append('\n').toString();
  }
}
