package coffer.bench.overload;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The cells of a plan, on one store after the other, and their tables. */
public record Overload(OverloadPlan plan, Setup setup, PrintStream out) {
  /** Runs the plan, and returns whether its first store has met all targets. */
  public boolean run() throws IOException, InterruptedException {
    var verdict = new Verdict(setup.budgetMib());
    var judged = plan.stores().getFirst().name();
    var cells = new LinkedHashMap<String, List<Run>>();
    try {
      for (int nodes : plan.nodes()) {
        for (var store : plan.stores()) {
          measure(store, nodes, cells);
        }
      }
    } finally {
      cells.forEach((cell, runs) -> out.printf("%n%s%n%s", cell, Table.of(runs, verdict, judged)));
    }
    long missed =
        cells.values().stream()
            .flatMap(List::stream)
            .filter(run -> run.store().equals(judged))
            .mapToLong(run -> verdict.missed(run).size())
            .sum();
    out.printf("%n- not measured, ! misses its target%n");
    out.println(missed == 0 ? "all targets hold" : "missed targets: " + missed);
    return missed == 0;
  }

  private void measure(Store store, int nodes, Map<String, List<Run>> cells)
      throws IOException, InterruptedException {
    try (var runs = new StoreRuns(plan, setup, store, nodes, out)) {
      var shape = (nodes == 1 ? "1 node" : nodes + " nodes") + (setup.tls() ? ", HTTPS" : ", HTTP");
      for (boolean warm : plan.warm()) {
        var name = shape + (warm ? ", warm, " : ", cold, ");
        for (var transfers : plan.transfers()) {
          if (plan.overloads()) {
            add(cells, store, name + transfers, () -> runs.measure(transfers, warm));
          }
          if (warm && nodes > 1 && plan.freezes()) {
            add(cells, store, name + transfers + ", a node frozen", () -> runs.freeze(transfers));
          }
        }
        if (warm && nodes > 1 && plan.kills()) {
          add(cells, store, name + "the leader killed", runs::killLeader);
        }
      }
    }
  }

  @FunctionalInterface
  private interface Cell {
    List<Run> measure() throws IOException, InterruptedException;
  }

  private void add(Map<String, List<Run>> cells, Store store, String name, Cell cell)
      throws IOException, InterruptedException {
    out.println(store.name() + ": " + name);
    var measured = cell.measure();
    cells.computeIfAbsent(name, any -> new ArrayList<>()).addAll(measured);
  }
}
