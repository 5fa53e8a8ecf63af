package coffer.simulation;

import coffer.node.peer.placement.TableSizes;
import coffer.node.runtime.dispatch.CarrierWatch;
import coffer.simulation.check.Coverage;
import coffer.simulation.check.LogWatch;
import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.cluster.Violation;
import coffer.simulation.jvm.Internals;
import coffer.simulation.scheduler.Watchdog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.rocksdb.RocksDB;

/** The main class inside the simulation's JVM. It runs seeds, and reports on them. */
public final class Seeds {
  private static final String COMMAND =
      "./mvnw -pl node -am test -Dtest=SeedsTest#requested -Dcoffer.simulation=";

  private final Options options;
  private final Coverage coverage = new Coverage();
  private int faults;
  private int failures;

  private Seeds(Options options) {
    this.options = options;
  }

  public static void main(String[] arguments) {
    // 64 partitions in place of 4,096, and 4 folders of blob files in place of 256.
    TableSizes.choose(new TableSizes(6, 4));
    var seeds = new Seeds(Options.parse(List.of(arguments)));
    LogWatch.install(seeds.coverage, seeds.options.printsLog());
    // These two do things once in a JVM, which must not be a part of its first run.
    RocksDB.loadLibrary();
    Internals.type(CarrierWatch.class.getName());
    Watchdog.start();
    System.exit(seeds.runAll() ? 0 : 1);
  }

  /** Returns whether all seeds have passed, or all bugs were found. */
  private boolean runAll() {
    boolean allFound = true;
    if (options.bugs().isEmpty()) {
      options
          .seeds()
          .forEach(seed -> symptom(Scenario.of(seed, options, Optional.empty()), Optional.empty()));
    }
    for (var bug : options.bugs()) {
      var finding = options.seeds().stream().flatMap(seed -> find(seed, bug).stream()).findFirst();
      allFound &= finding.isPresent();
      System.out.println(bug + finding.orElse(" was not found"));
    }
    coverage.report().forEach(System.out::println);
    var cpu = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    System.out.printf(
        "%d faults, %d failed seeds, %d s of CPU time%n", faults, failures, cpu.toSeconds());
    return options.bugs().isEmpty() ? failures == 0 : allFound;
  }

  /** A failure counts only if the same scenario passes without the bug. */
  private Optional<String> find(long seed, PastBug bug) {
    var scenario = Scenario.of(seed, options, Optional.of(bug));
    return symptom(scenario, Optional.of(bug))
        .filter(_ -> symptom(scenario, Optional.empty()).isEmpty())
        .map(symptom -> " was found by seed " + seed + ": " + symptom);
  }

  /** Runs a scenario, and returns the promise that it breaks. */
  private Optional<String> symptom(Scenario scenario, Optional<PastBug> bug) {
    var result = Run.of(scenario, Simulation.patches(bug.stream().toList(), coverage), coverage);
    faults += result.faults().size();
    // Only a full collection frees the direct buffers of the killed nodes.
    System.gc();
    System.out.printf(
        "seed %d %s: %d nodes%s, %d faults, %d requests, %d simulated seconds, trace %016x%n",
        scenario.seed(),
        result.failure().isEmpty() ? "passed" : "FAILED",
        scenario.setup().nodes(),
        scenario.setup().index() == IndexPlan.OFF ? "" : " with index nodes",
        result.faults().size(),
        result.requests(),
        result.simulated().toSeconds(),
        result.trace());
    if (result.failure().isPresent()) {
      failures++;
      explain(scenario, result, bug);
    }
    return result.symptom();
  }

  private void explain(Scenario scenario, Run.Result first, Optional<PastBug> bug) {
    var patches = Simulation.patches(bug.stream().toList(), coverage);
    var shortest = new AtomicReference<>(Map.entry(scenario, first));
    Shortening.of(
        scenario.steps().stream().filter(step -> step.number() <= first.lastStep()).toList(),
        options.shorteningRuns(),
        fewer -> {
          var result = Run.of(scenario.with(fewer), patches, coverage);
          boolean same = result.symptom().equals(first.symptom());
          if (same) {
            shortest.set(Map.entry(scenario.with(fewer), result));
          }
          return same;
        });
    var result = shortest.get().getValue();
    System.out.println("  " + scenario.setup());
    result.faults().forEach(fault -> System.out.println("  " + fault));
    switch (result.failure().orElseThrow()) {
      case Violation violation -> System.out.println("  " + violation.getMessage());
      case Throwable other -> other.printStackTrace(System.out);
    }
    System.out.println(
        "  replay: " + COMMAND + "'" + options.replaying(shortest.get().getKey(), bug) + "'");
  }
}
