package coffer.node.cli.option;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.admin.EndpointRoutes;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RootCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The node that serves a data folder on this machine. What it is asked fails with {@link
 * AdminException} if no node does: another node on the same port never answers in its place.
 */
record LocalNode(FolderOptions folder, NodeConfiguration settings) {
  LocalNode(FolderOptions folder) {
    this(folder, folder.settings());
  }

  /** Whether the folder is there, but this user may not enter it. */
  static boolean isClosed(Path data) {
    return Files.isDirectory(data) && !Files.isExecutable(data);
  }

  ClusterStatus status() {
    return isClosed(settings.data())
        ? configured().status()
        : AdminClient.statusOf(settings.data());
  }

  boolean isReady() {
    if (isClosed(settings.data())) {
      return configured().isReady();
    }
    try (var admin = AdminClient.ofFolder(settings.data())) {
      return admin.call(EndpointRoutes.ENDPOINT).ready();
    }
  }

  /**
   * Signs with the root credentials if this user has them, and otherwise as the AWS CLI would.
   *
   * @param other the URL of another node of its cluster
   */
  SignedClient signed(Optional<String> other) {
    EndpointRoutes.Endpoint endpoint;
    try (var admin = AdminClient.ofFolder(settings.data())) {
      endpoint = admin.call(EndpointRoutes.ENDPOINT);
    }
    var variables = new HashMap<>(System.getenv());
    variables.put("AWS_REGION", endpoint.region());
    settings
        .rootCredentials()
        .or(() -> RootCredentials.saved(settings.data()))
        .ifPresent(
            root -> {
              variables.put("AWS_ACCESS_KEY_ID", root.accessKeyId());
              variables.put("AWS_SECRET_ACCESS_KEY", root.secret());
              variables.remove("AWS_SESSION_TOKEN");
            });
    return at(other.orElse(endpoint.url()), variables).signedWithinCluster();
  }

  /** The port of the settings, which the options of {@code coffer serve} may have overridden. */
  private Server configured() {
    var url = EndpointRoutes.url(settings);
    System.err.println(
        "coffer: warning: the node cannot be asked through " + settings.data() + ": asking " + url);
    return at(url, System.getenv());
  }

  private Server at(String url, Map<String, String> variables) {
    return new Server(Optional.of(url), Optional.empty(), Optional.empty(), variables, folder);
  }
}
