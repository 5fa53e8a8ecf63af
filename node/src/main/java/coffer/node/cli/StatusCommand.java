package coffer.node.cli;

import coffer.node.admin.WorkerRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.TlsContexts;
import coffer.node.start.ClusterFolder;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer status}. */
@Command(
    name = "status",
    description = {
      "Shows the status of the cluster as seen by one of its nodes.",
      "If no option names a store, it asks http://127.0.0.1:9000 first."
    })
final class StatusCommand implements Runnable {
  private static final URI USUAL = URI.create("http://127.0.0.1:9000");

  @Option(names = "--check", description = "exits with 1 unless the store is healthy")
  private boolean check;

  @Option(
      names = "--ready",
      description = "prints no status; exits with 1 unless this node can serve a bucket")
  private boolean ready;

  @Option(names = "--workers", description = "lists the node's background tasks instead")
  private boolean workers;

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    if (workers) {
      listWorkers();
      return;
    }
    if (ready) {
      if (check) {
        throw new StartException("--ready excludes --check");
      }
      boolean isReady = ask(() -> StatusPage.isReady(USUAL, Optional.empty()), store::isReady);
      store.print(Map.of("ready", isReady), () -> "");
      if (!isReady) {
        throw new StartException("not ready");
      }
      return;
    }
    var status = ask(() -> StatusPage.ask(USUAL), store::status);
    store.print(status, () -> StatusPage.text(status));
    if (check && !status.healthy()) {
      var names =
          status.conditions().stream()
              .filter(condition -> condition.severity() != HealthCondition.Severity.INFO)
              .map(HealthCondition::name)
              .collect(Collectors.joining(", "));
      throw new StartException("not healthy" + (names.isEmpty() ? "" : ": " + names));
    }
  }

  private void listWorkers() {
    if (check || ready) {
      throw new StartException("--workers excludes --check and --ready");
    }
    try (var admin = store.admin()) {
      var listing = admin.call(WorkerRoutes.LIST);
      store.print(listing, () -> WorkerText.of(listing));
    }
  }

  /** Without options, earlier releases asked only the usual port, as a local cluster has it. */
  private <T> T ask(Supplier<T> atUsualPort, Supplier<T> byOptions) {
    if (store.hasOptions()) {
      return byOptions.get();
    }
    try {
      var answer = atUsualPort.get();
      store.tellOfLocalChoice();
      return answer;
    } catch (StartException silent) {
      if (!store.hasDefault()) {
        throw silent;
      }
      return byOptions.get();
    }
  }

  static Optional<SSLContext> authorityIn(Path data) {
    return ClusterAuthority.certificateIn(ClusterFolder.tls(data)).map(TlsContexts::trusting);
  }
}
