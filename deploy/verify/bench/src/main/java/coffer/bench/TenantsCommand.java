package coffer.bench;

import coffer.bench.option.BenchmarkOptions;
import coffer.bench.option.NumberRange;
import coffer.bench.option.Sides;
import coffer.bench.tenant.Neighbours;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench tenants}. */
@Command(
    name = "tenants",
    description =
        "Compares the p99 of one account alone with that beside another that floods the server.",
    sortOptions = false)
final class TenantsCommand implements Callable<Integer> {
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
      names = "--connections",
      paramLabel = "N",
      defaultValue = "64",
      description = "connections of the flood (default: ${DEFAULT-VALUE})")
  private int connections;

  @Option(
      names = "--requests",
      paramLabel = "N",
      defaultValue = "200",
      description = "its limit of requests per second (default: ${DEFAULT-VALUE})")
  private int requests;

  @Option(
      names = "--mib",
      paramLabel = "N",
      defaultValue = "20",
      description = "its limit of MiB per second (default: ${DEFAULT-VALUE})")
  private int mebibytes;

  @Option(
      names = "--turns",
      paramLabel = "N",
      defaultValue = "3",
      description = "turns of 3 s with and without each flood (default: ${DEFAULT-VALUE})")
  private int turns;

  @Option(
      names = "--warmup",
      paramLabel = "SECONDS",
      defaultValue = "120",
      description = "time before the first turn (default: ${DEFAULT-VALUE})")
  private int warmUp;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var server =
        Sides.of(new BenchmarkOptions(), System.getenv()).first().at("server", Endpoint.list(url));
    new Neighbours(
            NumberRange.check("--connections", connections, 1, 2_000),
            NumberRange.check("--requests", requests, 1, 1_000_000),
            (long) NumberRange.check("--mib", mebibytes, 1, 1_000_000) << 20,
            NumberRange.check("--turns", turns, 1, 1_000),
            Duration.ofSeconds(NumberRange.check("--warmup", warmUp, 0, 3_600)),
            System.out)
        .run(server, TrustedCertificates.ofJvm());
    return 0;
  }
}
