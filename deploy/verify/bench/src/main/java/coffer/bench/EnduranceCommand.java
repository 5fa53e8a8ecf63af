package coffer.bench;

import coffer.bench.endurance.Endurance;
import coffer.bench.option.Checkout;
import coffer.bench.option.NumberRange;
import coffer.bench.overload.Cluster;
import coffer.bench.overload.Coffer;
import coffer.bench.overload.Setup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench endurance}. */
@Command(
    name = "endurance",
    description =
        "Starts three nodes, gives them a mixed load, and exits with 1 if their memory, threads,"
            + " file handles or disk use keep growing.",
    sortOptions = false,
    showDefaultValues = true)
final class EnduranceCommand implements Callable<Integer> {
  private static final int ROUNDS = 30;
  private static final long BUDGET_MIB = 2048;
  private static final long SPACE_BYTES = 30L << 30;

  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(names = "--minutes", paramLabel = "N", description = "length of the load")
  private int minutes = 60;

  @Option(names = "--folder", paramLabel = "DIR", description = "for drives of up to 30 GiB in all")
  private Path folder = Path.of(System.getProperty("java.io.tmpdir"));

  @Override
  public Integer call() throws IOException, InterruptedException {
    var time = Duration.ofMinutes(NumberRange.check("--minutes", minutes, 1, 1_440));
    var setup = new Setup(folder, "127.0.0.1", true, 3, BUDGET_MIB, SPACE_BYTES);
    var coffer = new Coffer("coffer", Checkout.launcher());
    try (var cluster = Cluster.start(setup, coffer, 3)) {
      return new Endurance(cluster, System.out).run(ROUNDS, time.dividedBy(ROUNDS))
          ? 0
          : Main.FAILED;
    }
  }
}
