package coffer.node.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The command line options of a node. They take precedence over the configuration file. */
public final class NodeOptions {
  @Option(names = "--data", paramLabel = "DIR", description = "data folder (default: data)")
  private @Nullable String data;

  @Option(
      names = "--drive",
      paramLabel = "DIR",
      description = "folder on a further drive, beside the data folder; may be repeated")
  private List<String> drives = new ArrayList<>();

  @Option(
      names = "--host-folder",
      paramLabel = "DIR",
      description =
          "folder for the root key and the root credentials, on none of the drives (default:"
              + " ~/.local/state/coffer)")
  private @Nullable String hostFolder;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "port for S3, KMS and STS; 0 for any free port (default: 9000)")
  private @Nullable String port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description = "address to listen on; 0.0.0.0 for all interfaces (default: 127.0.0.1)")
  private @Nullable String host;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "zone of this node (default: that of its data folder, zone1-az1 for a new one)")
  private @Nullable String zone;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "configuration file in HOCON or JSON")
  private @Nullable String config;

  @Option(
      names = "--domain",
      paramLabel = "NAME",
      description =
          "additional domain for virtual-hosted-style requests, besides s3.localhost and"
              + " localhost; may be repeated")
  private List<String> domains = new ArrayList<>();

  @Option(
      names = "--tls",
      description =
          "serves HTTPS with a certificate from the cluster's built-in certificate authority")
  private boolean tls;

  @Option(
      names = "--no-tls",
      description = "serves plain HTTP also beyond loopback, where HTTPS is the default")
  private boolean noTls;

  @Option(
      names = "--tls-certificate-file",
      paramLabel = "FILE",
      description = "serves HTTPS with this certificate chain in PEM, reloaded when it changes")
  private @Nullable String certificateFile;

  @Option(
      names = "--tls-key-file",
      paramLabel = "FILE",
      description = "private key of that certificate in PEM")
  private @Nullable String keyFile;

  @Option(
      names = "--trusted-proxy",
      paramLabel = "CIDR",
      description =
          "addresses of reverse proxies whose forwarding headers are trusted; may be repeated")
  private List<String> trustedProxies = new ArrayList<>();

  @Option(names = "--strict", description = "refuses what AWS refuses, to test programs for AWS")
  private boolean strict;

  @Option(
      names = "--cluster-host",
      paramLabel = "ADDRESS",
      description = "address at which other nodes reach this one; required in a cluster")
  private @Nullable String clusterHost;

  @Option(
      names = "--cluster-port",
      paramLabel = "PORT",
      description = "first of three ports for traffic between nodes (default: 7350)")
  private @Nullable String clusterPort;

  @Option(
      names = "--join",
      paramLabel = "HOST:PORT",
      description = "cluster address of any node of the cluster to join")
  private @Nullable String join;

  @Option(
      names = "--cluster-id",
      paramLabel = "ID",
      description =
          "id of the store, as printed by coffer init and coffer status: the data folder must"
              + " belong to it, or with --join be new")
  private @Nullable String clusterId;

  @Option(
      names = "--cluster-id-file",
      paramLabel = "FILE",
      description =
          "file outside the data folder in which the first start records that id, so that later"
              + " starts can check it")
  private @Nullable String clusterIdFile;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "join token; use COFFER_JOIN_TOKEN to keep it out of the process list")
  private @Nullable String token;

  /** Parses the options of {@code coffer serve}. */
  public static NodeOptions parse(String... arguments) {
    DataOption.requireOnce(List.of(arguments));
    return CommandLine.populateCommand(new NodeOptions(), arguments);
  }

  /**
   * Parses the options without picocli, whose classes are too old for the JVM's ahead-of-time
   * cache: loading them would slow down every start of a node.
   *
   * @return empty if the arguments are not just known options with separate values
   * @throws StartException for several data folders
   */
  public static Optional<NodeOptions> parsePlain(List<String> arguments) {
    DataOption.requireOnce(arguments);
    var options = new NodeOptions();
    for (int at = 0; at < arguments.size(); at++) {
      var name = arguments.get(at);
      if (name.equals("--tls")) {
        options.tls = true;
      } else if (name.equals("--no-tls")) {
        options.noTls = true;
      } else if (name.equals("--strict")) {
        options.strict = true;
      } else if (++at == arguments.size() || arguments.get(at).startsWith("-")) {
        return Optional.empty();
      } else if (!options.set(name, arguments.get(at))) {
        return Optional.empty();
      }
    }
    return Optional.of(options);
  }

  private boolean set(String name, String value) {
    switch (name) {
      case "--data" -> data = value;
      case "--drive" -> drives.add(value);
      case "--host-folder" -> hostFolder = value;
      case "--port" -> port = value;
      case "--host" -> host = value;
      case "--zone" -> zone = value;
      case "--config" -> config = value;
      case "--domain" -> domains.add(value);
      case "--tls-certificate-file" -> certificateFile = value;
      case "--tls-key-file" -> keyFile = value;
      case "--trusted-proxy" -> trustedProxies.add(value);
      case "--cluster-host" -> clusterHost = value;
      case "--cluster-port" -> clusterPort = value;
      case "--join" -> join = value;
      case "--cluster-id" -> clusterId = value;
      case "--cluster-id-file" -> clusterIdFile = value;
      case "--token" -> token = value;
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Creates the options of a command that works on an existing data folder: without a folder and a
   * configuration file, those of the installed service, which its package names in the system
   * property {@code coffer.config}.
   */
  public static NodeOptions ofFolder(@Nullable String data, @Nullable String config) {
    var options = new NodeOptions();
    options.data = data;
    options.config = data == null && config == null ? System.getProperty("coffer.config") : config;
    return options;
  }

  /** Like {@link #ofFolder(String, String)}, for a command that also takes {@code --drive}. */
  public static NodeOptions ofFolder(
      @Nullable String data, @Nullable String config, List<String> drives) {
    var options = ofFolder(data, config);
    options.drives.addAll(drives);
    return options;
  }

  /** Returns these options with the value of {@code --host-folder}, if it was given. */
  public NodeOptions withHostFolder(@Nullable String folder) {
    hostFolder = folder;
    return this;
  }

  /** Creates the options for the first node of a cluster. */
  public static NodeOptions ofFirstNode(Path data, String zone, String host, int port) {
    var options = ofFolder(data.toString(), null);
    options.zone = zone;
    options.clusterHost = host;
    options.clusterPort = Integer.toString(port);
    return options;
  }

  Optional<Path> data() {
    return Optional.ofNullable(data).map(UserPath::of);
  }

  /** The values of {@code --drive}, as they were written. */
  public List<String> drives() {
    return List.copyOf(drives);
  }

  Optional<Path> hostFolder() {
    return Optional.ofNullable(hostFolder).map(UserPath::of);
  }

  OptionalInt port() {
    return OptionNumber.port("--port", port);
  }

  Optional<String> host() {
    return Optional.ofNullable(host);
  }

  Optional<String> zone() {
    return Optional.ofNullable(zone);
  }

  Optional<Path> config() {
    return Optional.ofNullable(config).map(UserPath::of);
  }

  List<String> domains() {
    return List.copyOf(domains);
  }

  boolean tls() {
    return tls;
  }

  boolean noTls() {
    return noTls;
  }

  Optional<Path> certificateFile() {
    return Optional.ofNullable(certificateFile).map(UserPath::of);
  }

  Optional<Path> keyFile() {
    return Optional.ofNullable(keyFile).map(UserPath::of);
  }

  List<String> trustedProxies() {
    return List.copyOf(trustedProxies);
  }

  boolean strict() {
    return strict;
  }

  Optional<String> clusterHost() {
    return Optional.ofNullable(clusterHost);
  }

  OptionalInt clusterPort() {
    return OptionNumber.port("--cluster-port", clusterPort);
  }

  Optional<String> join() {
    return Optional.ofNullable(join);
  }

  Optional<String> clusterId() {
    return Optional.ofNullable(clusterId);
  }

  /** The file in which the node remembers its store. */
  Optional<ClusterIdFile> clusterIdFile() {
    return Optional.ofNullable(clusterIdFile).map(UserPath::of).map(ClusterIdFile::new);
  }

  Optional<String> token() {
    return Optional.ofNullable(token);
  }
}
