package coffer.bench;

import coffer.bench.limit.CaseLimit;
import coffer.bench.limit.ClientCeiling;
import coffer.bench.limit.Limits;
import coffer.bench.limit.MachineSpeed;
import coffer.bench.option.Plan;
import coffer.bench.report.Baselines;
import coffer.bench.report.CaseReport;
import coffer.bench.report.ConsoleReport;
import coffer.bench.report.CsvFile;
import coffer.bench.report.ScalePoint;
import coffer.bench.turn.InterleavedTurns;
import coffer.bench.turn.Side;
import coffer.bench.wire.Target;
import coffer.bench.work.Case;
import coffer.bench.work.Load;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A runner for the cases of a plan. It also measures their limits, and reports each turn when it
 * ends.
 */
final class CaseRunner implements AutoCloseable {
  private final Plan plan;
  private final ConsoleReport console;
  private final Optional<CsvFile> csv;
  private final ClientCeiling ceiling;
  private final Optional<MachineSpeed> machine;
  private final Optional<Limits> limits;
  private final List<CaseReport> reported = new ArrayList<>();

  /**
   * @param template the target whose requests are used to measure the limits
   */
  CaseRunner(Plan plan, ConsoleReport console, Target template) throws IOException {
    this.plan = plan;
    this.console = console;
    this.csv =
        plan.csv().isPresent() ? Optional.of(new CsvFile(plan.csv().get())) : Optional.empty();
    boolean limited = plan.limits() || plan.subject() == Plan.Subject.LIMITS;
    this.machine =
        limited ? Optional.of(MachineSpeed.measure(plan.limitsFolder())) : Optional.empty();
    machine.ifPresent(console::machine);
    this.ceiling = new ClientCeiling(template);
    this.limits =
        machine.isPresent() ? Optional.of(new Limits(machine.get(), template)) : Optional.empty();
  }

  /** Returns the client's own limit, measured against a stub server. */
  Side ceiling() {
    return ceiling.side();
  }

  /** Returns bare Pekko HTTP, if limits are measured. */
  Side http() {
    return limits.orElseThrow().http();
  }

  Optional<MachineSpeed> machine() {
    return machine;
  }

  /** Returns the cases measured so far. */
  List<CaseReport> reported() {
    return reported;
  }

  /** Measures all cases on all sides. */
  void measure(List<Side> sides, Load load, ScalePoint where)
      throws IOException, InterruptedException {
    for (var testCase : plan.cases()) {
      var shares = shares(testCase);
      console.heading(testCase + (where.nodes() == 0 ? "" : ", " + where.describe()));
      var measured =
          new InterleavedTurns(sides, load, plan.turns(), plan.order())
              .run(
                  testCase,
                  (done, side, number, turn) -> {
                    console.turn(side, number, turn);
                    if (csv.isPresent()) {
                      csv.get().turn(side, done, where, load.perSecond(), number, turn, shares);
                    }
                  });
      reported.add(new CaseReport(measured, shares, where));
      console.summary(reported.getLast());
    }
  }

  private Baselines shares(Case testCase) throws IOException, InterruptedException {
    double rate = Double.NaN;
    if (plan.subject() != Plan.Subject.CLIENT && plan.ceilingSeconds() > 0) {
      rate = ceiling.rate(testCase, plan.load(), plan.ceilingSeconds());
    }
    var floor = new CaseLimit(Double.NaN, Double.NaN);
    if (plan.subject() == Plan.Subject.SERVERS && limits.isPresent()) {
      floor = limits.get().limitOf(testCase, plan.load());
    }
    return new Baselines(rate, floor.rate(), floor.cpuMicros());
  }

  @Override
  public void close() throws IOException {
    ceiling.close();
    if (limits.isPresent()) {
      limits.get().close();
    }
  }
}
