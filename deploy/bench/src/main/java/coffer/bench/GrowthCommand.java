package coffer.bench;

import coffer.bench.option.NumberRange;
import coffer.bench.store.StoreGrowth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench growth}. */
@Command(
    name = "growth",
    description =
        "Fills a store with tiny blobs, and reports how its heap, start, comparison and repair"
            + " grow.",
    sortOptions = false)
final class GrowthCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(
      names = "--blobs",
      paramLabel = "N",
      split = ",",
      defaultValue = "100000,1000000,10000000",
      description = "the sizes, rising (default: ${DEFAULT-VALUE})")
  private List<Integer> blobs = new ArrayList<>();

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "needs 2 GB for each million blobs (default: ${DEFAULT-VALUE})")
  private Path folder = Path.of("");

  @Override
  public Integer call() throws IOException, InterruptedException {
    var sizes = new ArrayList<Long>();
    int least = 10_000;
    for (int size : blobs) {
      sizes.add((long) NumberRange.check("--blobs", size, least, 1_000_000_000));
      least = size + 1;
    }
    var coffer = Path.of(System.getProperty("bench.coffer", "coffer"));
    return StoreGrowth.run(coffer, folder, sizes, System.out) ? 0 : Main.FAILED;
  }
}
