package coffer.bench;

import coffer.bench.expiry.ExpiryRates;
import coffer.bench.option.BenchmarkOptions;
import coffer.bench.option.NumberRange;
import coffer.bench.option.Sides;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench expiry}. */
@Command(
    name = "expiry",
    description =
        "Compares the rate of a lifecycle rule with that of DeleteObjects. Start the server with"
            + " lifecycle.interval = 1s.",
    sortOptions = false)
final class ExpiryCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:9000",
      description = "endpoint of the server (default: ${DEFAULT-VALUE})")
  private String url = "";

  @Option(
      names = "--objects",
      paramLabel = "N",
      defaultValue = "200000",
      description = "objects to delete in each way (default: ${DEFAULT-VALUE})")
  private int count;

  @Option(
      names = "--bytes",
      paramLabel = "N",
      defaultValue = "1024",
      description = "size of each (default: ${DEFAULT-VALUE})")
  private int bytes;

  @Option(
      names = "--connections",
      paramLabel = "N",
      defaultValue = "4",
      description = "concurrent DeleteObjects of 1,000 keys (default: ${DEFAULT-VALUE})")
  private int connections;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var server =
        Sides.of(new BenchmarkOptions(), System.getenv()).first().at("server", Endpoint.list(url));
    new ExpiryRates(
            server.in("bench-expiry"),
            TrustedCertificates.ofJvm(),
            System.out,
            NumberRange.check("--objects", count, 2_000, 100_000_000),
            NumberRange.check("--bytes", bytes, 0, 1 << 30))
        .run(3, NumberRange.check("--connections", connections, 1, 64));
    return 0;
  }
}
