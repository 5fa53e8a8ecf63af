package coffer.rig.verdict;

import coffer.rig.check.Finding;
import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The verdict on a run: its parameters, its findings and whether all checks passed. */
public final class Verdict {
  private static final int OFFENCES_SHOWN = 3;

  /** Fewer calls of a kind may all have met a fault. */
  private static final int CALLS_MIN = 10;

  /**
   * The parameters and measurements of a run besides its history.
   *
   * @param commit of the sources, with a mark for local changes
   * @param loadBegin begin of the load, in ns of the history's clock, like {@code loadEnd}
   * @param errors errors under load that the SDK's retries did not hide, by kind
   * @param rigStall longest pause of the rig's own process
   * @param moves how often clients switched to another endpoint because they could not connect
   */
  public record Facts(
      long seed,
      String commit,
      String topology,
      long loadBegin,
      long loadEnd,
      List<String> buckets,
      List<String> faultsAsked,
      Map<String, Integer> faults,
      Map<String, String> notInjected,
      Map<String, Integer> errors,
      boolean errorsMustBeHidden,
      Optional<Duration> writePauseMax,
      int moves,
      Duration rigStall) {
    Duration load() {
      return Duration.ofNanos(loadEnd - loadBegin);
    }
  }

  private final Facts facts;
  private final List<Operation> operations;
  private final List<Finding> findings = new ArrayList<>();
  private final List<WritePauses.Pause> pauses;

  /**
   * @param findings of the checks of the history and the cluster
   */
  public Verdict(Facts facts, List<Operation> operations, List<Finding> findings) {
    this.facts = facts;
    this.operations = operations;
    this.pauses = WritePauses.of(operations, facts.buckets(), facts.loadBegin(), facts.loadEnd());
    this.findings.addAll(findings);
    this.findings.add(work());
    this.findings.add(kinds());
    this.findings.add(hidden());
    this.findings.add(pause());
    this.findings.add(injected());
  }

  /** Whether every check passed. */
  public boolean holds() {
    return findings.stream().allMatch(Finding::passes);
  }

  /** Checks that every bucket acknowledged writes, since a run without any proves nothing. */
  private Finding work() {
    long writes = facts.buckets().stream().filter(bucket -> acknowledged(bucket) == 0).count();
    return Finding.of(
        "every bucket acknowledged writes",
        facts.buckets().size() + " buckets",
        writes == 0 ? List.of() : List.of(writes + " buckets acknowledged none"));
  }

  private long acknowledged(String bucket) {
    return operations.stream()
        .filter(op -> op.subject().bucket().equals(bucket))
        .filter(op -> op.kind().writes() && op.outcome() instanceof Outcome.Written)
        .count();
  }

  /** Checks that no kind of operation is always refused, which faults alone do not explain. */
  private Finding kinds() {
    var rows = byKind();
    return Finding.of(
        "every kind of operation succeeds",
        rows.size() + " kinds",
        rows.entrySet().stream()
            .filter(row -> row.getValue().neverSucceeds())
            .map(row -> row.getKey() + ": none of " + row.getValue().reached)
            .toList());
  }

  private Finding hidden() {
    var name = "the SDK's retries hide every error";
    int count = facts.errors().values().stream().mapToInt(Integer::intValue).sum();
    if (!facts.errorsMustBeHidden()) {
      return Finding.notChecked(name, count + " errors; these faults excuse them");
    }
    return Finding.of(
        name, count + " errors", count == 0 ? List.of() : List.of(facts.errors().toString()));
  }

  private Finding pause() {
    var name = "writes pause no longer than they may";
    if (facts.writePauseMax().isEmpty()) {
      return Finding.notChecked(name, "no limit under these faults");
    }
    var most = facts.writePauseMax().get();
    return Finding.of(
        name,
        "at most %.1f s".formatted(seconds(most)),
        pauses.stream()
            .filter(pause -> pause.length().compareTo(most) > 0)
            .map(Verdict::describe)
            .toList());
  }

  private Finding injected() {
    var name = "every fault asked for was injected";
    var missing = new TreeMap<>(facts.notInjected());
    facts
        .faults()
        .forEach(
            (kind, count) -> {
              if (count == 0) {
                missing.putIfAbsent(kind, "had no turn");
              }
            });
    return Finding.of(
        name,
        String.join(", ", facts.faultsAsked()),
        missing.entrySet().stream()
            .map(entry -> entry.getKey() + ": " + entry.getValue())
            .toList());
  }

  private static String describe(WritePauses.Pause pause) {
    return "%s: %.1f s from %.1f s on"
        .formatted(pause.bucket(), seconds(pause.length()), pause.from() / 1e9);
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1e3;
  }

  /** Returns the number of injected faults by kind. */
  public Map<String, Integer> faults() {
    return Map.copyOf(facts.faults());
  }

  /** Returns the findings of all checks. */
  public List<Finding> findings() {
    return List.copyOf(findings);
  }

  /** Returns the verdict as a text page. */
  public String page() {
    var out = new StringBuilder();
    out.append("coffer rig: %s%n%n".formatted(holds() ? "EVERYTHING HOLDS" : "VIOLATED"));
    line(out, "seed", Long.toString(facts.seed()));
    line(out, "commit", facts.commit());
    line(out, "topology", facts.topology());
    line(out, "load", "%.1f minutes".formatted(seconds(facts.load()) / 60));
    line(out, "faults", facts.faults().isEmpty() ? "none" : facts.faults().toString());
    facts.notInjected().forEach((kind, why) -> line(out, "not injected", kind + ": " + why));
    line(out, "errors not hidden", facts.errors().isEmpty() ? "none" : facts.errors().toString());
    line(out, "no connection", facts.moves() + " times a client went on to the next endpoint");
    line(out, "rig itself stalled", "%.1f s at most".formatted(seconds(facts.rigStall())));
    out.append(
        "%noperations        %8s %8s %8s %8s %10s%n"
            .formatted("ok", "fail", "info", "retried", "p50/p99 ms"));
    byKind().forEach((kind, row) -> out.append(row.line(kind.toString())));
    out.append("%nlongest time without an acknowledged write%n".formatted());
    pauses.forEach(pause -> out.append("  %s%n".formatted(describe(pause))));
    out.append('\n');
    findings.forEach(finding -> describe(out, finding));
    return out.toString();
  }

  private static void line(StringBuilder out, String name, String value) {
    out.append("%-18s %s%n".formatted(name, value));
  }

  private static void describe(StringBuilder out, Finding finding) {
    out.append("%-12s %s (%s)%n".formatted(finding.status(), finding.check(), finding.summary()));
    finding.offences().stream()
        .limit(OFFENCES_SHOWN)
        .forEach(offence -> out.append("  - ").append(offence).append('\n'));
    if (finding.offences().size() > OFFENCES_SHOWN) {
      out.append("  and %d more%n".formatted(finding.offences().size() - OFFENCES_SHOWN));
    }
  }

  private Map<OperationKind, Row> byKind() {
    var rows = new EnumMap<OperationKind, Row>(OperationKind.class);
    for (var operation : operations) {
      rows.computeIfAbsent(operation.kind(), any -> new Row()).add(operation);
    }
    return rows;
  }

  private static final class Row {
    private final Map<String, Integer> types = new TreeMap<>();
    private final List<Long> nanos = new ArrayList<>();
    private int retried;

    /** Calls that reached a node. While none runs, all others fail. */
    private int reached;

    void add(Operation operation) {
      types.merge(operation.outcome().type(), 1, Integer::sum);
      nanos.add(operation.returned() - operation.invoked());
      retried += operation.lostAttempts() > 0 ? 1 : 0;
      reached += operation.outcome().reachedNode() ? 1 : 0;
    }

    boolean neverSucceeds() {
      return reached >= CALLS_MIN && !types.containsKey("ok");
    }

    String line(String kind) {
      var sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
      return "  %-16s %8d %8d %8d %8d %10s%n"
          .formatted(
              kind,
              types.getOrDefault("ok", 0),
              types.getOrDefault("fail", 0),
              types.getOrDefault("info", 0),
              retried,
              "%d/%d"
                  .formatted(
                      sorted[sorted.length / 2] / 1_000_000,
                      sorted[(int) (sorted.length * 0.99)] / 1_000_000));
    }
  }
}
