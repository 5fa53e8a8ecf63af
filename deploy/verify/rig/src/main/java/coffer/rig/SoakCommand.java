package coffer.rig;

import coffer.rig.check.Finding;
import coffer.rig.fault.FaultKind;
import coffer.rig.fault.Probe;
import coffer.rig.soak.Soak;
import coffer.rig.soak.SoakPlan;
import coffer.rig.soak.Trial;
import coffer.rig.soak.TrialResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code rig soak}, which gives every kind of fault its turns on small clusters. */
@Command(
    name = "soak",
    description =
        "Goes from seed to seed on small clusters, with a few kinds of faults for each, and counts"
            + " the faults survived.",
    exitCodeList = {"0:all seeds passed", "1:a seed failed", "2:the soak was not possible"})
final class SoakCommand implements Callable<Integer> {
  private static final int SEEDS_MAX = 100_000;

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "minutes after which no further seed begins (default: 60)")
  private double minutes = 60;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "first seed (default: the current time)")
  private long seed = System.currentTimeMillis();

  @Option(names = "--seeds", paramLabel = "N", description = "limit of the number of seeds")
  private int seeds = SEEDS_MAX;

  @Option(
      names = "--faults",
      paramLabel = "KINDS",
      description =
          "comma-separated kinds to draw from (default: all but can-fail, machine accidents,"
              + " overload and starvation)")
  private Optional<String> faults = Optional.empty();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "folder for the report and the seeds that fail (default: a new folder)")
  private Optional<Path> folder = Optional.empty();

  @Option(names = "--with-drives", description = "only clusters whose nodes have several drives")
  private boolean withDrives;

  @Option(
      names = "--redundancy",
      description = "can-fail with machine accidents and repairs, on three nodes of three drives")
  private boolean redundancy;

  @Option(names = "--events", description = "runs with --events, and without lost quorums")
  private boolean events;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var time = OptionRange.minutes(minutes);
    OptionRange.check("--seeds", seeds, SEEDS_MAX);
    var kinds =
        faults
            .map(words -> FaultKind.of(List.of(words.split(","))))
            .orElseGet(() -> redundancy ? SoakPlan.REDUNDANCY_KINDS : SoakPlan.USUAL_KINDS)
            .stream()
            .filter(kind -> !events || kind.keepsAllWrites())
            .toList();
    var possible = new HashMap<>(Probe.possible(SoakPlan.TOPOLOGIES));
    possible.replaceAll((topology, all) -> all.stream().filter(kinds::contains).toList());
    possible.keySet().removeIf(topology -> withDrives && topology.drives() == 1);
    possible
        .keySet()
        .removeIf(
            topology -> redundancy && (topology.nodes().size() != 3 || topology.drives() != 3));
    var plan = new SoakPlan(seed, possible, events);
    var out =
        folder
            .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"), "coffer-soak-" + seed))
            .toAbsolutePath();
    say("in " + out);
    var soak = new Soak(plan, kinds, out, SoakCommand::run, System::nanoTime, SoakCommand::say);
    // A signal removes the cluster under the running trial.
    Runtime.getRuntime().addShutdownHook(new Thread(soak::stop));
    var report = soak.run(time, seeds);
    System.out.println();
    System.out.print(report.page());
    return report.failed().isEmpty() ? Main.HOLDS : Main.VIOLATED;
  }

  private static void say(String line) {
    System.out.println("rig: " + line);
  }

  private static TrialResult run(Trial trial, Path folder)
      throws IOException, InterruptedException {
    var options =
        RunOptions.ofStarted(
            trial.seed(),
            RunOptions.limitOf(Trial.ROUNDS, trial.words()),
            Trial.ROUNDS,
            trial.words(),
            trial.topology(),
            Trial.CLIENTS,
            trial.rate(),
            trial.events(),
            folder);
    var verdict = LocalTestBed.run(options, RunCommand.HEALING);
    var failures =
        verdict.findings().stream().filter(found -> !found.passes()).map(Finding::check).toList();
    return new TrialResult(trial, verdict.faults(), failures);
  }
}
