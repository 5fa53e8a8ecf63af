package coffer.bench;

import coffer.bench.event.BacklogHeap;
import coffer.bench.event.ReplicationSpeed;
import coffer.bench.event.RuleCost;
import coffer.bench.event.Servers;
import coffer.bench.event.WebhookSpeed;
import coffer.bench.option.Checkout;
import coffer.bench.option.NumberRange;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code bench events}. */
@Command(
    name = "events",
    description = "Starts servers, and measures their events or their replication.",
    sortOptions = false)
final class EventsCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Parameters(paramLabel = "WHAT", description = "put, webhook, replication or backlog")
  private String what = "";

  @Option(names = "--turns", paramLabel = "N", description = "turns of each side (default: 3)")
  private int turns = 3;

  @Option(names = "--seconds", paramLabel = "S", description = "length of a turn (default: 5)")
  private int seconds = 5;

  @Option(names = "--warmup", paramLabel = "S", description = "before the turns (default: 45)")
  private int warmUpSeconds = 45;

  @Option(names = "--objects", paramLabel = "N", description = "to replicate (default: 24)")
  private int objects = 24;

  @Option(names = "--events", paramLabel = "N", description = "of the backlog (default: 1000000)")
  private int events = 1_000_000;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "needs 5 GB (default: ${DEFAULT-VALUE})")
  private Path folder = Path.of("");

  @Override
  public Integer call() throws IOException, InterruptedException {
    var warmUp = Duration.ofSeconds(NumberRange.check("--warmup", warmUpSeconds, 1, 3_600));
    var turn = Duration.ofSeconds(NumberRange.check("--seconds", seconds, 1, 3_600));
    NumberRange.check("--turns", turns, 1, 1_000);
    NumberRange.check("--objects", objects, 1, 1_000);
    NumberRange.check("--events", events, 10_000, 4_000_000);
    var coffer = Checkout.launcher();
    try (var servers = new Servers(coffer, folder)) {
      switch (what) {
        case "put" -> new RuleCost(warmUp, turn, turns, System.out).run(servers);
        case "webhook" -> new WebhookSpeed(warmUp, turn, turns, System.out).run(servers);
        case "replication" -> new ReplicationSpeed(objects, turns, System.out).run(servers);
        case "backlog" -> new BacklogHeap(events, System.out).run(servers);
        default ->
            throw new IllegalArgumentException(
                what + " is not put, webhook, replication or backlog");
      }
    }
    return 0;
  }
}
