package coffer.bench;

import coffer.bench.option.Checkout;
import coffer.bench.option.NumberRange;
import coffer.bench.store.ObjectGrowth;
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
  private static final List<Integer> BLOBS = List.of(100_000, 1_000_000, 10_000_000);

  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(
      names = "--blobs",
      paramLabel = "N",
      split = ",",
      description = "the sizes, rising (default: 100000,1000000,10000000)")
  private List<Integer> blobs = new ArrayList<>();

  @Option(
      names = "--objects",
      paramLabel = "N",
      split = ",",
      description =
          "in place of --blobs: writes so many real objects through the S3 API, and also lists and"
              + " restores them")
  private List<Integer> objects = new ArrayList<>();

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "needs 2 GB for each million blobs, or 5 GB for objects (default: ${DEFAULT-VALUE})")
  private Path folder = Path.of("");

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!blobs.isEmpty() && !objects.isEmpty()) {
      throw new IllegalArgumentException("--blobs and --objects exclude each other");
    }
    var coffer = Checkout.launcher();
    boolean holds =
        objects.isEmpty()
            ? StoreGrowth.run(
                coffer, folder, rising("--blobs", blobs.isEmpty() ? BLOBS : blobs), System.out)
            : ObjectGrowth.run(coffer, folder, rising("--objects", objects), System.out);
    return holds ? 0 : Main.FAILED;
  }

  private static List<Long> rising(String option, List<Integer> numbers) {
    var sizes = new ArrayList<Long>();
    int least = 10_000;
    for (int size : numbers) {
      sizes.add((long) NumberRange.check(option, size, least, 1_000_000_000));
      least = size + 1;
    }
    return sizes;
  }
}
