package coffer.rig;

import static coffer.rig.OptionRange.check;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultSchedule;
import coffer.rig.verdict.Verdict;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code rig run}, which tests a cluster under load and faults. */
@Command(
    name = "run",
    description =
        "Runs load and faults on a cluster, checks the results of all calls, and prints a verdict.",
    exitCodeList = {"0:all checks passed", "1:a check failed", "2:the run failed"})
final class RunCommand implements Callable<Integer> {
  static final Duration HEALING = Duration.ofMinutes(5);

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "seed of operations and faults (default: the current time)")
  private long seed = System.currentTimeMillis();

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "minutes of load, may be a fraction (default: 2)")
  private Optional<Double> minutes = Optional.empty();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "instead of --minutes: the load lasts until each kind of fault had N turns")
  private Optional<Integer> rounds = Optional.empty();

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "number of clients (default: ${DEFAULT-VALUE})")
  private int clients = 16;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "limit of operations per second, for all clients together (default: ${DEFAULT-VALUE})")
  private int rate = 200;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "folder for the history, the verdict and the cluster's data (default: a new folder)")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = "--faults",
      paramLabel = "KINDS",
      description =
          "all, none, or a comma-separated list of kinds; rig probe lists them (default: none)")
  private String faults = "none";

  @Option(
      names = "--events",
      description = "also check a queue, a webhook and a second site, which have outages too")
  private boolean events;

  @Option(
      names = "--index-nodes",
      paramLabel = "3|5",
      description = "keep the index of further buckets on so many nodes, with a short quarantine")
  private int indexNodes;

  @Option(names = "--zones", paramLabel = "Z", description = "number of zones (default: 3)")
  private int zones = 3;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "number of nodes per zone (default: 3)")
  private int nodes = 3;

  @Option(
      names = "--drives",
      paramLabel = "N",
      description = "number of drives per node, with its data folder (default: 1)")
  private int drives = 1;

  @Option(
      names = "--upgrade-from",
      paramLabel = "DIR",
      description =
          "checkout of another version, built by deploy/bin/coffer, to start the nodes from; the"
              + " first rolling-restart upgrades them to this version")
  private Optional<Path> upgradeFrom = Optional.empty();

  @Option(
      names = "--endpoints",
      paramLabel = "URL,..",
      description = "endpoints of a running cluster to test without faults")
  private List<String> endpoints = List.of();

  @Option(
      names = "--zone-names",
      paramLabel = "Z,..",
      description = "zones of the running cluster (default: zone1-az1)")
  private String zoneNames = "zone1-az1";

  @Option(
      names = "--data-folders",
      paramLabel = "DIR,..",
      description = "data and log folders of the running cluster, to search for plaintext")
  private Optional<String> dataFolders = Optional.empty();

  @Option(
      names = "--access-key",
      paramLabel = "ID",
      description = "access key of its root user (default: COFFER_ROOT_ACCESS_KEY_ID)")
  private String accessKey = environment("COFFER_ROOT_ACCESS_KEY_ID");

  @Option(
      names = "--secret-key",
      paramLabel = "KEY",
      description = "secret key of its root user (default: COFFER_ROOT_SECRET_ACCESS_KEY)")
  private String secretKey = environment("COFFER_ROOT_SECRET_ACCESS_KEY");

  /**
   * Returns the validated options.
   *
   * @throws IllegalArgumentException for a value out of range
   */
  RunOptions options() {
    if (rounds.isPresent() && (minutes.isPresent() || faults.equals("none"))) {
      throw new IllegalArgumentException("--rounds needs --faults, and replaces --minutes");
    }
    var kinds = split(faults).toList();
    int turns = rounds.map(number -> check("--rounds", number, 1000)).orElse(0);
    return new RunOptions(
        seed,
        turns > 0 ? RunOptions.limitOf(turns, kinds) : OptionRange.minutes(minutes.orElse(2.0)),
        turns,
        kinds,
        check("--zones", zones, 9),
        check("--nodes", nodes, 9),
        check("--drives", drives, Topology.DRIVES_MAX),
        check("--clients", clients, 1000),
        check("--rate", rate, 100_000),
        events,
        indexNodes,
        folder
            .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"), "coffer-rig-" + seed))
            .toAbsolutePath(),
        upgradeFrom,
        endpoints.stream().flatMap(RunCommand::split).map(URI::create).toList(),
        split(zoneNames).toList(),
        dataFolders.stream().flatMap(RunCommand::split).map(Path::of).toList(),
        accessKey,
        secretKey);
  }

  private static String environment(String name) {
    var value = System.getenv(name);
    return value == null ? "" : value;
  }

  private static Stream<String> split(String list) {
    return Arrays.stream(list.split(","));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var options = options();
    System.out.println("rig: " + options + ", in " + options.folder());
    var verdict =
        options.endpoints().isEmpty() ? LocalTestBed.run(options, HEALING) : runExternal(options);
    System.out.println();
    System.out.print(verdict.page());
    return verdict.holds() ? Main.HOLDS : Main.VIOLATED;
  }

  private static Verdict runExternal(RunOptions options) throws IOException, InterruptedException {
    if (!options.faults().equals(List.of("none"))) {
      throw new IllegalArgumentException("faults cannot be injected into an external cluster");
    }
    try (var cluster = new ExternalCluster(options);
        var faults = FaultSchedule.none()) {
      return new ChaosRun(options, cluster, faults, HEALING).judge();
    }
  }
}
