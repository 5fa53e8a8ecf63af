package coffer.bench;

import coffer.bench.event.Servers;
import coffer.bench.job.JobHeap;
import coffer.bench.job.JobSpeed;
import coffer.bench.job.ReencryptionSpeed;
import coffer.bench.option.Checkout;
import coffer.bench.option.NumberRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code bench jobs}. */
@Command(
    name = "jobs",
    description = "Starts a node, and measures the speed or the heap of its batch jobs.",
    sortOptions = false)
final class JobsCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Parameters(paramLabel = "WHAT", description = "speed, heap or reencrypt")
  private String what = "";

  @Option(names = "--objects", paramLabel = "N", description = "in the bucket (default: 100000)")
  private int objects = 100_000;

  @Option(names = "--kib", paramLabel = "N", description = "of each object (default: 4)")
  private int kib = 4;

  @Option(names = "--turns", paramLabel = "N", description = "of speed and reencrypt (default: 3)")
  private int turns = 3;

  @Option(names = "--tasks", paramLabel = "N", description = "of heap (default: 1000000)")
  private int tasks = 1_000_000;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "for the node's data (default: ${DEFAULT-VALUE})")
  private Path folder = Path.of("");

  @Override
  public Integer call() throws IOException, InterruptedException {
    NumberRange.check("--objects", objects, 1, 10_000_000);
    NumberRange.check("--kib", kib, 1, 1 << 20);
    NumberRange.check("--turns", turns, 1, 1_000);
    NumberRange.check("--tasks", tasks, 10, 10_000_000);
    try (var servers = new Servers(Checkout.launcher(), folder)) {
      switch (what) {
        case "speed" -> new JobSpeed(objects, kib << 10, turns, System.out).run(servers);
        case "heap" -> new JobHeap(objects, kib << 10, tasks, System.out).run(servers);
        case "reencrypt" ->
            new ReencryptionSpeed(objects, kib << 10, turns, System.out).run(servers);
        default -> throw new IllegalArgumentException(what + " is not speed, heap or reencrypt");
      }
    }
    return 0;
  }
}
