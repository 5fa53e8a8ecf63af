package coffer.simulation;

import coffer.simulation.Scenario.Step;
import coffer.simulation.check.Checks;
import coffer.simulation.check.Coverage;
import coffer.simulation.check.RemoteLists;
import coffer.simulation.client.Clients;
import coffer.simulation.cluster.IndexPlan;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.fault.Fault;
import coffer.simulation.fault.Injection;
import coffer.simulation.jvm.Patch;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One scenario from the forming of its cluster to the last check. */
final class Run {
  private static final Logger LOG = LoggerFactory.getLogger(Run.class);
  private static final Duration LONGEST = Duration.ofHours(3);

  private final Scenario scenario;
  private final SimulatedCluster cluster;
  private final Clients clients;
  private final Checks checks;
  private final RemoteLists remoteLists;
  private final Map<Object, Injection> claims = new HashMap<>();
  private final List<String> faults = new ArrayList<>();
  private int lastStep;

  /**
   * @param faults a line for each step that found something to hit
   * @param lastStep the number of the last step that began
   */
  record Result(
      Optional<Throwable> failure,
      List<String> faults,
      int lastStep,
      int requests,
      Duration simulated,
      long trace) {
    /** The promise that was broken, without the evidence. */
    Optional<String> symptom() {
      return failure
          .map(thrown -> thrown instanceof Violation ? thrown.getMessage() : thrown.toString())
          .flatMap(text -> text.lines().findFirst());
    }
  }

  private Run(Scenario scenario, Coverage coverage) {
    this.scenario = scenario;
    cluster = new SimulatedCluster(scenario.setup(), coverage::reached);
    clients = new Clients(cluster, new SplittableRandom(~scenario.seed()));
    checks = new Checks(cluster, clients, coverage);
    remoteLists = new RemoteLists(cluster, coverage);
  }

  static Result of(Scenario scenario, List<Patch> patches, Coverage coverage) {
    var run = new Run(scenario, coverage);
    var scheduler = new Scheduler(scenario.seed());
    scheduler.after(
        LONGEST.toNanos(),
        () -> scheduler.fail(new Violation("the run ends", run.clients.inProgress())));
    var failure = scheduler.run(patches, run::execute);
    try {
      run.cluster.network().dismantle();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return new Result(
        failure,
        run.faults,
        run.lastStep,
        run.clients.acknowledged(),
        Duration.ofNanos(scheduler.nanos()),
        scheduler.trace());
  }

  private void execute() throws IOException {
    cluster.form(new SplittableRandom(scenario.seed()));
    checks.requireHealth();
    if (scenario.setup().index() == IndexPlan.FIRST) {
      clients.createEarlierBucket();
      begin(new Step(0, 0, Fault.INDEX_NODES, ~scenario.seed(), Duration.ZERO, Duration.ZERO))
          .join();
      checks.requireHealth();
    }
    clients.start();
    recover();
    scenario.steps().stream()
        .collect(Collectors.groupingBy(Step::round, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(this::runRound);
    checks.requireRest();
    checks.requireIntactPieces();
    recover();
  }

  private void runRound(List<Step> steps) {
    clients.setPaused(false);
    var loss =
        steps.stream().filter(step -> step.fault().overlap() == Fault.Overlap.ONE_LOSS).findFirst();
    var running = new ArrayList<CompletableFuture<?>>();
    for (var step : steps) {
      if (step.fault().overlap() != Fault.Overlap.ONE_LOSS || loss.orElseThrow().equals(step)) {
        running.add(begin(step));
        SimulatedProcess.current().spawn(checks::monitor);
        SimulatedProcess.current().spawn(remoteLists::compare);
        Time.sleep(step.pause());
      }
    }
    if (steps.size() > 1) {
      clients.setPaused(true);
      checks.requireTrueTolerance();
      clients.setPaused(false);
    }
    running.forEach(CompletableFuture::join);
    recover();
    if (loss.isPresent()) {
      // Damage that nobody has noticed must be gone before the next loss.
      checks.requireIntactPieces();
    }
  }

  private void recover() {
    clients.setPaused(true);
    checks.requireRecovery();
    remoteLists.requireAnswers();
    LOG.info("the cluster has recovered");
  }

  private CompletableFuture<?> begin(Step step) {
    lastStep = step.number();
    var ended = new CompletableFuture<Step>();
    SimulatedProcess.current()
        .spawn(
            () -> {
              try (var injection =
                  new Injection(
                      checks,
                      step.seed(),
                      step.duration(),
                      claims,
                      target -> report(step, target))) {
                step.fault().action().inject(injection);
              }
              LOG.info("step {} has ended", step.number());
              ended.complete(step);
            });
    return ended;
  }

  private void report(Step step, String target) {
    faults.add(
        "step %d at %.1f s: %s, %s, %.1f s"
            .formatted(
                step.number(),
                Time.now().toMillis() / 1e3,
                step.fault(),
                target,
                step.duration().toMillis() / 1e3));
    checks.coverage().reached("fault: " + step.fault());
    LOG.info(faults.getLast());
  }
}
