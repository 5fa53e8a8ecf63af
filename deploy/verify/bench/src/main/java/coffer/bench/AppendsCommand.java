package coffer.bench;

import coffer.bench.append.AppendedLogs;
import coffer.bench.option.BenchmarkOptions;
import coffer.bench.option.NumberRange;
import coffer.bench.option.Sides;
import coffer.bench.turn.ServerProcesses;
import coffer.bench.wire.Client;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench appends}. */
@Command(
    name = "appends",
    description =
        "Compares a log of 10,000 appends with one of 10, and with an ordinary object. The servers"
            + " must run on this machine.",
    sortOptions = false)
final class AppendsCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(
      names = "--endpoint",
      paramLabel = "URL,..",
      defaultValue = "http://127.0.0.1:9000",
      description = "all nodes; each is measured (default: ${DEFAULT-VALUE})")
  private String urls = "";

  @Option(
      names = "--bucket",
      paramLabel = "NAME",
      defaultValue = "bench-appends--zone1-az1--x-s3",
      description = "a directory bucket (default: ${DEFAULT-VALUE})")
  private String bucket = "";

  @Option(
      names = "--bytes",
      paramLabel = "N,..",
      split = ",",
      defaultValue = "16000,1000",
      description = "sizes of a record (default: ${DEFAULT-VALUE})")
  private List<Integer> sizes = List.of();

  @Option(names = "--kms", description = "use SSE-KMS with a new key")
  private boolean kms;

  @Override
  public Integer call() throws IOException {
    var endpoints = Endpoint.list(urls);
    var server =
        Sides.of(new BenchmarkOptions(), System.getenv())
            .first()
            .at("server", endpoints)
            .in(bucket);
    var logs =
        new AppendedLogs(
            kms ? withNewKey(server) : server, ServerProcesses.at(endpoints), System.out);
    logs.run(sizes.stream().map(size -> NumberRange.check("--bytes", size, 100, 100_000)).toList());
    return 0;
  }

  private static Target withNewKey(Target server) throws IOException {
    try (var client = new Client(server, 0, TrustedCertificates.ofJvm())) {
      var encryption = new Encryption.Kms(client.createKey());
      return new Target(
          server.name(),
          server.endpoints(),
          server.bucket(),
          server.region(),
          server.credentials(),
          encryption,
          server.signBodies());
    }
  }
}
