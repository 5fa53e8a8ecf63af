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
      for (boolean warm : plan.warm()) {
        for (var transfers : plan.transfers()) {
          var cell =
              "%s, %s, %s, %s"
                  .formatted(
                      nodes == 1 ? "1 node" : nodes + " nodes",
                      warm ? "warm" : "cold",
                      transfers,
                      setup.tls() ? "HTTPS" : "HTTP");
          out.println(store.name() + ": " + cell);
          var measured = runs.measure(transfers, warm);
          cells.computeIfAbsent(cell, any -> new ArrayList<>()).addAll(measured);
        }
      }
    }
  }
}
