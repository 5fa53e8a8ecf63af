package coffer.bench;

import coffer.bench.option.Checkout;
import coffer.bench.option.NumberRange;
import coffer.bench.overload.Coffer;
import coffer.bench.overload.Overload;
import coffer.bench.overload.OverloadPlan;
import coffer.bench.overload.Setup;
import coffer.bench.overload.Store;
import coffer.bench.overload.Transfers;
import coffer.bench.work.ByteSize;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench overload}. */
@Command(
    name = "overload",
    description =
        "Starts nodes, loads them with many times the connections that saturate them, and exits"
            + " with 1 if they miss a target.",
    sortOptions = false,
    abbreviateSynopsis = true,
    usageHelpWidth = 100,
    showDefaultValues = true,
    footer = {"", "The nodes get COFFER_JAVA_OPTS."})
final class OverloadCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(names = "--nodes", paramLabel = "N,..", description = "1 or 3, each with three drives")
  private String nodes = "1,3";

  @Option(names = "--state", paramLabel = "STATE,..", description = "warm, or cold: just started")
  private String states = "warm,cold";

  @Option(names = "--work", paramLabel = "WORK,..", description = "put or get")
  private String works = "put,get";

  @Option(names = "--size", paramLabel = "SIZE,..", description = "of the objects")
  private String sizes = "4KiB,8MiB";

  @Option(names = "--tls", description = "uses HTTPS")
  private boolean tls;

  @Option(
      names = "--vs",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "STORE,..",
      description = "also measures minio from the PATH, or the folder of another built checkout")
  private Optional<String> others = Optional.empty();

  @Option(
      names = "--saturating",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "N",
      description = "connections that saturate a store; without it, they are searched for")
  private Optional<Integer> saturating = Optional.empty();

  @Option(names = "--times", paramLabel = "N,..", description = "multiples of them, or none")
  private String multiples = "20,50";

  @Option(names = "--sdk", paramLabel = "N", description = "connections of the AWS SDK, or 0")
  private int sdkConnections = 300;

  @Option(names = "--freeze", description = "also compares the p99 with one of three nodes frozen")
  private boolean freezes;

  @Option(names = "--kill", description = "also times the pause of writes after a leader's death")
  private boolean kills;

  @Option(names = "--seconds", paramLabel = "S", description = "length of a run")
  private int seconds = 15;

  @Option(names = "--warmup", paramLabel = "S", description = "before the runs of a warm cell")
  private int warmUpSeconds = 40;

  @Option(names = "--memory", paramLabel = "SIZE", description = "budget of a node")
  private String memory = "2GiB";

  @Option(names = "--space", paramLabel = "SIZE", description = "of the disk that may be used")
  private String space = "30GiB";

  @Option(names = "--folder", paramLabel = "DIR", description = "for the temporary drives")
  private Path folder = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--logs",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "DIR",
      description = "keeps the nodes' logs there")
  private Optional<Path> logs = Optional.empty();

  @Override
  public Integer call() throws IOException, InterruptedException {
    var transfers = new ArrayList<Transfers>();
    for (var work : choices("--work", works, "put", "get")) {
      for (var size : sizes.split(",", -1)) {
        transfers.add(new Transfers(work.equals("put"), ByteSize.parse(size)));
      }
    }
    var plan =
        new OverloadPlan(
            stores(),
            choices("--nodes", nodes, "1", "3").stream().map(Integer::valueOf).toList(),
            transfers,
            choices("--state", states, "warm", "cold").stream().map("warm"::equals).toList(),
            saturating.map(given -> NumberRange.check("--saturating", given, 1, 200)),
            multiples.equals("none") ? List.of() : NumberRange.list("--times", multiples, 100),
            NumberRange.check("--sdk", sdkConnections, 0, 2_000),
            freezes,
            kills,
            Duration.ofSeconds(NumberRange.check("--warmup", warmUpSeconds, 0, 3_600)),
            Duration.ofSeconds(NumberRange.check("--seconds", seconds, 1, 3_600)),
            logs);
    var host = System.getProperty("bench.host", "127.0.0.1");
    var setup =
        new Setup(folder, host, tls, 3, ByteSize.parse(memory) >> 20, ByteSize.parse(space));
    return new Overload(plan, setup, System.out).run() ? 0 : Main.FAILED;
  }

  private static List<String> choices(String option, String text, String one, String other) {
    var words = Arrays.stream(text.split(",", -1)).distinct().toList();
    if (!List.of(one, other).containsAll(words)) {
      throw new IllegalArgumentException(
          "%s takes %s and %s, not %s".formatted(option, one, other, text));
    }
    return words;
  }

  private List<Store> stores() {
    var stores = new ArrayList<Store>();
    stores.add(new Coffer("coffer", Checkout.launcher()));
    others.map(Store::list).ifPresent(stores::addAll);
    return stores;
  }
}
