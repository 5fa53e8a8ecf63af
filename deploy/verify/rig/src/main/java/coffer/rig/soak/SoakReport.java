package coffer.rig.soak;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The results of a soak. A fault counts as survived only if its whole run passed.
 *
 * @param kinds that the soak was to draw from
 * @param results at least one
 */
public record SoakReport(List<FaultKind> kinds, List<TrialResult> results, Duration time) {
  public SoakReport {
    kinds = List.copyOf(kinds);
    results = List.copyOf(results);
  }

  /** Returns the results of the trials that failed. */
  public List<TrialResult> failed() {
    return results.stream().filter(result -> !result.passed()).toList();
  }

  /** Returns the number of faults of a kind in the trials that passed. */
  public int survived(FaultKind kind) {
    return count(kind, TrialResult::passed);
  }

  private int count(FaultKind kind, Predicate<TrialResult> counts) {
    return results.stream()
        .filter(counts)
        .mapToInt(result -> result.faults().getOrDefault(kind.word(), 0))
        .sum();
  }

  /** Returns the report as a text page. */
  public String page() {
    var out = new StringBuilder();
    out.append(
        "coffer rig soak: %s%n%n".formatted(failed().isEmpty() ? "EVERYTHING HOLDS" : "VIOLATED"));
    out.append(
        "seeds %d to %d in %.1f minutes: %d failed, %d faults survived%n%n"
            .formatted(
                results.getFirst().trial().seed(),
                results.getLast().trial().seed(),
                time.toSeconds() / 60.0,
                failed().size(),
                kinds.stream().mapToInt(this::survived).sum()));
    out.append("%-22s".formatted("survived, zones x nodes"));
    SoakPlan.TOPOLOGIES.forEach(
        topology ->
            out.append(
                "%6s"
                    .formatted(
                        topology.zones()
                            + "x"
                            + topology.nodesPerZone()
                            + (topology.drives() == 1 ? "" : "x" + topology.drives()))));
    out.append("  in failed seeds\n");
    kinds.stream().filter(this::hadTurn).forEach(kind -> out.append(row(kind)));
    var waiting =
        kinds.stream()
            .filter(kind -> !hadTurn(kind))
            .map(FaultKind::word)
            .collect(Collectors.joining(" "));
    if (!waiting.isEmpty()) {
      out.append("%nno turn: %s%n".formatted(waiting));
    }
    for (var result : failed()) {
      out.append("%nFAILED %s%n".formatted(result.trial().command()));
      result.failures().forEach(failure -> out.append("  - ").append(failure).append('\n'));
    }
    return out.toString();
  }

  private boolean hadTurn(FaultKind kind) {
    return count(kind, any -> true) > 0;
  }

  private String row(FaultKind kind) {
    var row = new StringBuilder("  %-21s".formatted(kind.word()));
    SoakPlan.TOPOLOGIES.forEach(topology -> row.append("%6d".formatted(survived(kind, topology))));
    return row.append("%17d%n".formatted(count(kind, result -> !result.passed()))).toString();
  }

  private int survived(FaultKind kind, Topology topology) {
    return count(kind, result -> result.passed() && result.trial().topology().equals(topology));
  }
}
