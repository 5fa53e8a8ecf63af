package coffer.bench;

import coffer.bench.option.Checkout;
import coffer.bench.option.NumberRange;
import coffer.bench.option.Sides;
import coffer.bench.overload.Cluster;
import coffer.bench.overload.Coffer;
import coffer.bench.overload.Setup;
import coffer.bench.overload.Store;
import coffer.bench.slow.Results;
import coffer.bench.slow.Scenario;
import coffer.bench.slow.ScenarioRuns;
import coffer.bench.slow.SlowPlan;
import coffer.bench.wire.Client;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.ByteSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code bench slow}. */
@Command(
    name = "slow",
    description =
        "Starts nodes, gives them many slow or paused transfers over HTTPS, and exits with 1 if"
            + " they miss a target.",
    abbreviateSynopsis = true,
    showDefaultValues = true,
    sortOptions = false,
    usageHelpWidth = 100,
    footer = {
      "",
      "The nodes get COFFER_JAVA_OPTS.",
      "--endpoint needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
    })
final class SlowCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(
      names = "--scenario",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "NAME,..",
      description = "downloads, reads, uploads or paused (default: all; downloads with --endpoint)")
  private Optional<String> scenarios = Optional.empty();

  @Option(names = "--downloads", paramLabel = "N", description = "slow or paused ones at a time")
  private int downloads = 1_000;

  @Option(names = "--objects", paramLabel = "N", description = "that the downloads share")
  private int objects = 32;

  @Option(names = "--uploads", paramLabel = "N", description = "slow ones at a time")
  private int uploads = 500;

  @Option(names = "--seconds", paramLabel = "S", description = "length of each slow transfer")
  private int seconds = 300;

  @Option(names = "--turns", paramLabel = "N", description = "beside paused downloads")
  private int turns = 5;

  @Option(names = "--turn-seconds", paramLabel = "S", description = "of fast PUTs, and of GETs")
  private int turnSeconds = 6;

  @Option(names = "--connections", paramLabel = "N", description = "of the fast transfers")
  private int connections = 3;

  @Option(names = "--warmup", paramLabel = "S", description = "of fast transfers on new nodes")
  private int warmUpSeconds = 40;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "1 with six drives, or 3 with three each")
  private int nodes = 1;

  @Option(names = "--memory", paramLabel = "SIZE", description = "budget of a node")
  private String memory = "2GiB";

  @Option(
      names = "--checkout",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "DIR",
      description = "judges another built checkout instead of this one")
  private Optional<Path> checkout = Optional.empty();

  @Option(
      names = "--vs",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "STORE,..",
      description = "also measures minio from the PATH, or the folder of another built checkout")
  private Optional<String> others = Optional.empty();

  @Option(names = "--folder", paramLabel = "DIR", description = "for the temporary drives")
  private Path folder = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(names = "--space", paramLabel = "SIZE", description = "of the disk that may be used")
  private String space = "40GiB";

  @Option(
      names = "--logs",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "DIR",
      description = "keeps the nodes' logs there")
  private Optional<Path> logs = Optional.empty();

  @Option(
      names = "--endpoint",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "URL,..",
      description = "uses a running server instead of starting nodes")
  private Optional<String> endpoints = Optional.empty();

  @Option(
      names = "--ca",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "FILE",
      description = "certificates to trust at --endpoint, in PEM")
  private Optional<Path> trusted = Optional.empty();

  @Option(names = "--bucket", paramLabel = "NAME", description = "at --endpoint; it is kept")
  private String bucket = "bench-slow";

  @Option(names = "--region", paramLabel = "NAME", description = "of --endpoint")
  private String region = "us-east-1";

  @Override
  public Integer call() throws IOException, InterruptedException {
    var plan = plan();
    var results = endpoints.isPresent() ? onEndpoints(plan, endpoints.get()) : onNewNodes(plan);
    var missed = results.missed();
    System.out.println("- not measured, ! misses its target");
    System.out.println(
        missed.isEmpty() ? "all targets hold" : "missed targets: " + String.join("; ", missed));
    return missed.isEmpty() ? 0 : Main.FAILED;
  }

  private SlowPlan plan() {
    boolean starts = endpoints.isEmpty();
    var chosen =
        scenarios
            .map(Scenario::parse)
            .orElse(starts ? EnumSet.allOf(Scenario.class) : EnumSet.of(Scenario.DOWNLOADS));
    var plan =
        new SlowPlan(
            chosen,
            NumberRange.check("--downloads", downloads, 1, 3_000),
            NumberRange.check("--uploads", uploads, 1, 2_000),
            NumberRange.check("--objects", objects, 1, 1_000),
            Duration.ofSeconds(NumberRange.check("--seconds", seconds, 1, 3_600)),
            NumberRange.check("--turns", turns, 1, 100),
            Duration.ofSeconds(NumberRange.check("--turn-seconds", turnSeconds, 1, 20)),
            NumberRange.check("--connections", connections, 1, 64),
            Duration.ofSeconds(starts ? NumberRange.check("--warmup", warmUpSeconds, 0, 600) : 0));
    boolean pauses = chosen.contains(Scenario.PAUSED);
    boolean writes = chosen.contains(Scenario.UPLOADS);
    var unused = "in these scenarios";
    allow(
        starts,
        "with --endpoint",
        "--warmup --nodes --memory --checkout --vs --folder --space --logs");
    allow(!starts, "without --endpoint", "--ca --bucket --region");
    allow(pauses, unused, "--turns --turn-seconds --connections");
    allow(writes, unused, "--uploads");
    allow(pauses || plan.hasSlowDownloads(), unused, "--downloads --objects");
    allow(writes || plan.hasSlowDownloads(), unused, "--seconds");
    return plan;
  }

  /** Refuses options that would be ignored. */
  private void allow(boolean used, String otherwise, String options) {
    for (var option : options.split(" ", -1)) {
      if (!used && spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new IllegalArgumentException(option + " has no effect " + otherwise);
      }
    }
  }

  private Results onEndpoints(SlowPlan plan, String urls) throws IOException, InterruptedException {
    if (plan.scenarios().contains(Scenario.READS)) {
      throw new IllegalArgumentException("the scenario reads does not work with --endpoint");
    }
    var user = Sides.credentials("AWS", System.getenv());
    var encryption = new Encryption.BucketDefault();
    var target = new Target("server", Endpoint.list(urls), bucket, region, user, encryption, false);
    var tls = trusted.map(TrustedCertificates::inFile).orElseGet(TrustedCertificates::ofJvm);
    IntFunction<Client> clients = number -> new Client(target, number, tls);
    try (var client = clients.apply(0)) {
      client.createBucket();
    }
    var results = new Results(Optional.empty());
    new ScenarioRuns(plan, target.name(), clients, Optional.empty(), System.out).run(results);
    return results;
  }

  private Results onNewNodes(SlowPlan plan) throws IOException, InterruptedException {
    if (nodes != 1 && nodes != 3) {
      throw new IllegalArgumentException("--nodes takes 1 or 3, not " + nodes);
    }
    var stores = new ArrayList<Store>(List.of(judged()));
    others.map(Store::list).ifPresent(stores::addAll);
    var host = System.getProperty("bench.host", "127.0.0.1");
    long budgetMib = ByteSize.parse(memory) >> 20;
    var setup = new Setup(folder, host, true, nodes == 1 ? 6 : 3, budgetMib, ByteSize.parse(space));
    var results = new Results(Optional.of(budgetMib));
    for (var store : stores) {
      try (var cluster = Cluster.start(setup, store, nodes)) {
        try {
          new ScenarioRuns(plan, store.name(), cluster::client, Optional.of(cluster), System.out)
              .run(results);
        } finally {
          if (logs.isPresent()) {
            cluster.copyLogs(logs.get());
          }
        }
      }
    }
    return results;
  }

  private Coffer judged() {
    if (checkout.isEmpty()) {
      return new Coffer("coffer", Checkout.launcher());
    }
    var other = checkout.get();
    return Coffer.in(other, "coffer")
        .orElseThrow(
            () -> new IllegalArgumentException("--checkout takes a checkout, not " + other));
  }
}
