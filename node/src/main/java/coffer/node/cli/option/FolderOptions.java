package coffer.node.cli.option;

import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.folder.host.LostKey;
import coffer.node.folder.mirror.Home;
import coffer.node.peer.tls.ClusterAuthority;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name an existing data folder. */
public final class FolderOptions {
  /** The description of {@code --drive}. */
  public static final String DRIVE =
      "a drive of that node, by which it is found if its data folder is lost; may be repeated";

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "data folder of a node on this machine (default: data)")
  private @Nullable String data;

  @Option(names = "--drive", paramLabel = "DIR", description = DRIVE)
  private List<String> drives = new ArrayList<>();

  @Option(names = "--config", paramLabel = "FILE", description = "configuration file of that node")
  private @Nullable String config;

  /** Seldom needed, since the links in a data folder lead to its host folder. */
  @Option(names = "--host-folder", hidden = true, description = "host folder of that node")
  private @Nullable String hostFolder;

  /** Returns the settings with the folder that the node runs from, which may be a mirror. */
  public NodeConfiguration settings() {
    return Home.find(configured());
  }

  /** As {@link #settings}, for a command that opens the root key, which may have to be rebuilt. */
  public NodeConfiguration settingsWithKey() {
    var home = settings();
    LostKey.restore(configured(), home);
    return home;
  }

  /** Returns the settings with the data folder as it is named. */
  public NodeConfiguration configured() {
    return NodeConfiguration.of(
        NodeOptions.ofFolder(data, config, drives).withHostFolder(hostFolder), System.getenv());
  }

  /** Whether the caller has named a passphrase, or a configuration file that may select a key. */
  public boolean namesKeySource() {
    return config != null
        || Stream.of("COFFER_ROOT_PASSPHRASE", "COFFER_ROOT_PASSPHRASE_FILE")
            .anyMatch(name -> !System.getenv().getOrDefault(name, "").isBlank());
  }

  /** Whether the folder has a store, or may have one that this user cannot see. */
  boolean hasStore() {
    try {
      var home = settings().data();
      return DataFolder.exists(home) || LocalNode.isClosed(home);
    } catch (StartException unreadable) {
      return true;
    }
  }

  /** Returns the certificate of the cluster's authority, from a mirror if the folder is lost. */
  Optional<X509Certificate> authority() {
    // The service's configuration file may be unreadable, and is not needed for its usual folder.
    var named = data == null ? NodeConfiguration.DATA : UserPath.of(data);
    var found = config == null ? authorityIn(named) : Optional.<X509Certificate>empty();
    try {
      return found.or(() -> authorityIn(settings().data()));
    } catch (StartException unreadable) {
      if (isGiven()) {
        throw unreadable;
      }
      return Optional.empty();
    }
  }

  private static Optional<X509Certificate> authorityIn(Path folder) {
    return ClusterAuthority.certificateIn(DataFolder.tls(folder));
  }

  String asText() {
    return Stream.of(
            Stream.ofNullable(data).map(value -> "--data " + value),
            drives.stream().map(value -> "--drive " + value),
            Stream.ofNullable(config).map(value -> "--config " + value))
        .flatMap(part -> part)
        .collect(Collectors.joining(" "));
  }

  boolean isGiven() {
    return data != null || config != null || !drives.isEmpty();
  }
}
