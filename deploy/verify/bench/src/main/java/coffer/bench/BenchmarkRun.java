package coffer.bench;

import coffer.bench.option.Plan;
import coffer.bench.option.Sides;
import coffer.bench.report.Chart;
import coffer.bench.report.ConsoleReport;
import coffer.bench.report.GrowthReport;
import coffer.bench.report.HtmlPage;
import coffer.bench.report.ScalePoint;
import coffer.bench.scale.LocalCluster;
import coffer.bench.scale.ScalePlan;
import coffer.bench.turn.ServerProcesses;
import coffer.bench.turn.Side;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.PreparedTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;

/** A run of the benchmark, with its reports. */
final class BenchmarkRun implements AutoCloseable {
  private static final int IDLE_SECONDS = 3;

  private final Plan plan;
  private final boolean written;
  private final SSLSocketFactory tls;
  private final List<String> about = new ArrayList<>();
  private final CaseRunner cases;

  /**
   * @param arguments of the command line, for the reports
   * @param template the target whose requests are used to measure the limits
   * @param written whether the servers have the objects to read from an earlier run
   */
  BenchmarkRun(Plan plan, String arguments, Target template, boolean written) throws IOException {
    this.plan = plan;
    this.written = written;
    this.tls =
        plan.certificates().map(TrustedCertificates::inFile).orElseGet(TrustedCertificates::ofJvm);
    about.add("bench " + arguments);
    print(
        "%s, %s %s, %d cores, Java %s"
            .formatted(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version()));
    this.cases = new CaseRunner(plan, new ConsoleReport(System.out), template);
  }

  private void print(String line) {
    about.add(line);
    System.out.println(line);
  }

  /** Measures the planned cases and writes the reports. */
  void run(Sides requested) throws IOException, InterruptedException {
    var sides =
        switch (plan.subject()) {
          case SERVERS -> servers(requested);
          case CLIENT -> List.of(cases.ceiling());
          case LIMITS -> List.of(cases.http());
        };
    try {
      cases.measure(sides, plan.load(), ScalePoint.NONE);
    } finally {
      write(List.of()); // also after a failure, with the results so far
    }
  }

  /** Measures the same cases on each store, with increasing numbers of objects. */
  void run(ScalePlan scale, Target template) throws IOException, InterruptedException {
    try {
      for (var endpoints : scale.given()) {
        measure(scale, template, endpoints);
      }
      for (int nodes : scale.started()) {
        try (var cluster = new LocalCluster(scale, nodes, template.credentials())) {
          measure(scale, template, cluster.endpoints());
        }
      }
    } finally {
      var growth = new GrowthReport(cases.reported());
      growth.print(System.out);
      write(growth.charts());
    }
  }

  private void measure(ScalePlan scale, Target template, List<Endpoint> endpoints)
      throws IOException, InterruptedException {
    int nodes = endpoints.size();
    var store = side(template.at(nodes == 1 ? "1 node" : nodes + " nodes", endpoints), List.of());
    printIdle(List.of(store));
    for (int objects : scale.objects()) {
      var load = plan.load().withObjects(objects);
      cases.measure(List.of(store), load, new ScalePoint(nodes, objects));
    }
  }

  private List<Side> servers(Sides requested) throws IOException, InterruptedException {
    var sides = new ArrayList<Side>();
    sides.add(side(requested.first(), requested.firstPids()));
    if (requested.second().isPresent()) {
      sides.add(side(requested.second().get(), requested.secondPids()));
    }
    if (requested.before().isPresent()) {
      sides.add(side(requested.before().get(), List.of()));
    }
    printIdle(sides);
    return sides;
  }

  private Side side(Target target, List<Long> pids) throws IOException {
    var stage = new PreparedTarget(target, tls);
    stage.createBuckets();
    if (written) {
      plan.cases().forEach(one -> stage.assumeWritten(one.bytes()));
    }
    return new Side(
        stage, pids.isEmpty() ? ServerProcesses.at(target.endpoints()) : ServerProcesses.of(pids));
  }

  private void printIdle(List<Side> sides) throws InterruptedException {
    var before = sides.stream().map(side -> side.processes().cpuMicros()).toList();
    Thread.sleep(IDLE_SECONDS * 1000L);
    for (int i = 0; i < sides.size(); i++) {
      var side = sides.get(i);
      double share = (side.processes().cpuMicros() - before.get(i)) / 1e4 / IDLE_SECONDS;
      print(
          "%s: %s, %s%s"
              .formatted(
                  side.name(),
                  side.stage().target().describe(),
                  side.processes(),
                  side.processes().known() ? ", idle %.1f %% of a core".formatted(share) : ""));
    }
  }

  private void write(List<Chart> growth) throws IOException {
    if (plan.html().isPresent()) {
      var page = HtmlPage.of(about, cases.machine(), cases.reported(), growth);
      Files.writeString(plan.html().get(), page);
    }
  }

  @Override
  public void close() throws IOException {
    cases.close();
  }
}
