package coffer.lab.scenario;

import coffer.lab.Lab;
import coffer.lab.cluster.Reason;
import coffer.lab.control.CheckedObjects;
import coffer.lab.control.LabClient;
import coffer.lab.proxy.AwsProxy;
import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import coffer.lab.report.Report.Verdict;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A run of an application's command under a scenario. */
public final class ScenarioRun {
  private static final Duration PROGRESS_EVERY = Duration.ofSeconds(5);
  private static final Duration STEP = Duration.ofMillis(20);

  private final Scenario scenario;
  private final LabClient lab;
  private final String region;
  private final PrintStream console;
  private final List<String> notInjected = new ArrayList<>();
  private int reached;

  /**
   * @param console for the progress
   */
  public ScenarioRun(Scenario scenario, LabClient lab, String region, PrintStream console) {
    this.region = region;
    this.scenario = scenario;
    this.lab = lab;
    this.console = console;
  }

  /**
   * Runs the command with the lab as its S3 endpoint, and returns the report with the verdicts on
   * the scenario's expectations. All faults have ended afterwards.
   *
   * @throws IOException if the command cannot be started or the lab does not answer
   */
  public Report run(List<String> command, Lab.Credentials credentials)
      throws IOException, InterruptedException {
    return run(command, credentials, Optional.empty());
  }

  /**
   * Like {@link #run(List, Lab.Credentials)}, but if there is a proxy, the command gets that in
   * place of the endpoint.
   */
  public Report run(List<String> command, Lab.Credentials credentials, Optional<AwsProxy> proxy)
      throws IOException, InterruptedException {
    lab.restart(scenario.title(), scenario.seed());
    if (scenario.startsAtFirstRequest()) {
      lab.hold();
    } else {
      // Those of the very beginning meet the first request.
      injectUntil(Duration.ZERO);
    }
    Process process;
    try {
      process = start(command, credentials, proxy);
    } catch (IOException notStarted) {
      lab.heal();
      throw notStarted;
    }
    var heal = new Thread(() -> stop(process), "lab-run-stop");
    Runtime.getRuntime().addShutdownHook(heal);
    try {
      if (scenario.startsAtFirstRequest()) {
        awaitFirstRequest(process);
      }
      follow(process);
      var report = lab.completeReport();
      var unhealed = heal();
      var verdicts = new ArrayList<>(verdicts(report, process.exitValue(), proxy.isPresent()));
      unhealed.ifPresent(verdicts::add);
      return report.with(verdicts);
    } finally {
      Runtime.getRuntime().removeShutdownHook(heal);
      process.destroyForcibly();
    }
  }

  /** Returns a broken verdict if the cluster does not come back: the report is needed most then. */
  private Optional<Verdict> heal() {
    try {
      lab.heal();
      return Optional.empty();
    } catch (IOException failed) {
      var reason = Objects.requireNonNullElse(failed.getMessage(), "the lab does not answer");
      return Optional.of(new Verdict("the cluster serves again", false, reason));
    }
  }

  private Process start(List<String> command, Lab.Credentials credentials, Optional<AwsProxy> proxy)
      throws IOException {
    var builder = new ProcessBuilder(command).inheritIO();
    CommandVariables.direct(builder.environment(), lab.endpoint(), region, credentials, proxy)
        .ifPresent(changes -> console.println("lab: in the command's environment, " + changes));
    return builder.start();
  }

  private void stop(Process process) {
    process.destroy();
    try {
      lab.heal();
    } catch (IOException gone) {
      // The lab has ended, and its faults with it.
    }
  }

  /** Starts the scenario and the report while the first request waits, unless there is none. */
  private void awaitFirstRequest(Process process) throws IOException, InterruptedException {
    console.println("lab: waiting for the first request");
    boolean arrived = false;
    while (!arrived && !process.waitFor(STEP.toMillis(), TimeUnit.MILLISECONDS)) {
      arrived = lab.holdIsReached();
    }
    if (arrived) {
      lab.restart(scenario.title(), scenario.seed());
      injectUntil(Duration.ZERO);
    }
    lab.release();
  }

  /** Injects the faults at their times until the command ends. */
  private void follow(Process process) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    var progress = PROGRESS_EVERY;
    while (!process.waitFor(STEP.toMillis(), TimeUnit.MILLISECONDS)) {
      var now = Duration.ofNanos(System.nanoTime() - begin);
      injectUntil(now);
      if (now.compareTo(progress) >= 0) {
        progress = now.plus(PROGRESS_EVERY);
        console.println(ConsoleReport.progress(lab.report()));
      }
    }
  }

  private void injectUntil(Duration now) {
    while (reached < scenario.events().size()
        && now.compareTo(scenario.events().get(reached).at()) >= 0) {
      inject(scenario.events().get(reached++), now);
    }
  }

  private void inject(Scenario.Event event, Duration now) {
    try {
      lab.inject(event.injection());
      console.printf("lab: %.1f s: %s%n", now.toMillis() / 1000.0, event.injection());
    } catch (IOException failed) {
      notInjected.add(event.injection() + ": " + Reason.of(failed));
      console.println("lab: not injected: " + notInjected.getLast());
    }
  }

  private List<Verdict> verdicts(Report report, int exitCode, boolean proxied) throws IOException {
    var noObjectLost = new Expectation.NoObjectLost();
    var expectations = new ArrayList<>(scenario.expectations());
    var objects = CheckedObjects.NONE;
    if (expectations.contains(noObjectLost)) {
      console.println("lab: reading all objects");
      objects = lab.checkObjects();
    }
    // That would only follow from the failure, which breaks the run anyway.
    if (exitCode != 0 && objects.checked() == 0 && expectations.removeIf(noObjectLost::equals)) {
      console.println("lab: the command failed and left no object that could be lost");
    }
    var answers =
        expectations.contains(new Expectation.NoWriteTwice())
            ? lab.lostAnswers()
            : LostAnswers.NONE;
    var judge = new Verdicts(report, objects, answers);
    var verdicts = new ArrayList<Verdict>();
    verdicts.add(judge.onCommand(exitCode, expectations));
    judge.onSilence(proxied).ifPresent(verdicts::add);
    if (!scenario.events().isEmpty()) {
      verdicts.add(allInjected());
    }
    verdicts.addAll(judge.onFaults());
    expectations.forEach(each -> verdicts.add(judge.on(each)));
    return verdicts;
  }

  /** A fault that the application did not meet proves nothing. */
  private Verdict allInjected() {
    int all = scenario.events().size();
    var found =
        !notInjected.isEmpty()
            ? notInjected.getFirst()
            : reached < all
                ? "the command exited before " + scenario.events().get(reached)
                : all + " of " + all;
    return new Verdict("all faults are injected", notInjected.isEmpty() && reached == all, found);
  }
}
