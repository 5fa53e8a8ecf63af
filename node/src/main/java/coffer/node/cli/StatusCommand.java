package coffer.node.cli;

import coffer.node.cluster.status.Condition;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.folder.mirror.Home;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.TlsContexts;
import coffer.node.start.ClusterFolder;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code coffer status}. */
@Command(
    name = "status",
    description = "Shows the status of the cluster as seen by one of its nodes.",
    sortOptions = false,
    usageHelpWidth = 100)
final class StatusCommand implements Runnable {
  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "S3 endpoint of the node to query (default: http://127.0.0.1:9000)")
  private String url = "http://127.0.0.1:9000";

  @Option(names = "--json", description = "prints the JSON of /-/status")
  private boolean json;

  @Option(names = "--check", description = "exits with 1 unless the store is healthy")
  private boolean check;

  @Option(
      names = "--ready",
      description = "prints no status; exits with 1 unless this node can serve a bucket")
  private boolean ready;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "data folder whose certificate authority is trusted for HTTPS (default: data)")
  private @Nullable String data;

  @Option(names = "--drive", paramLabel = "DIR", description = FolderOptions.DRIVE)
  private List<String> drives = new ArrayList<>();

  @Override
  public void run() {
    var address = address();
    if (ready) {
      if (json || check) {
        throw new StartException("--ready excludes --json and --check");
      }
      if (!StatusPage.isReady(address, trust(address))) {
        throw new StartException("not ready");
      }
      return;
    }
    var status = StatusPage.ask(address, trust(address));
    System.out.print(json ? StatusPage.json(status) + "\n" : StatusPage.text(status));
    if (check && !status.healthy()) {
      var names =
          status.conditions().stream()
              .filter(condition -> condition.severity() != Condition.Severity.INFO)
              .map(Condition::name)
              .collect(Collectors.joining(", "));
      throw new StartException("not healthy" + (names.isEmpty() ? "" : ": " + names));
    }
  }

  private Optional<SSLContext> trust(URI address) {
    if (!"https".equalsIgnoreCase(address.getScheme())) {
      return Optional.empty();
    }
    var folder = data == null ? NodeSettings.DATA : UserPath.of(data);
    return authorityIn(folder).or(() -> authorityIn(home()));
  }

  static Optional<SSLContext> authorityIn(Path data) {
    return ClusterAuthority.certificateIn(ClusterFolder.tls(data)).map(TlsContexts::trusting);
  }

  /** A mirror, if the data folder is lost. */
  private Path home() {
    var options =
        NodeOptions.ofFolder(data == null ? NodeSettings.DATA.toString() : data, null, drives);
    return Home.find(NodeSettings.of(options, System.getenv())).data();
  }

  private URI address() {
    try {
      return URI.create(url);
    } catch (IllegalArgumentException malformed) {
      throw new StartException("--url needs a URL, not " + url);
    }
  }
}
