package coffer.node.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The cluster settings of a node.
 *
 * @param host address or name at which other nodes reach this one
 * @param port first of three consecutive ports; 7350 by default
 * @param join a node that admits this one, or tells a member where the others are
 */
public record ClusterSettings(String host, OptionalInt port, Optional<Join> join) {
  static final int PORT_DEFAULT = 7350;

  /** The two ports above it are used too. */
  private static final int PORT_MAX = 65_533;

  /**
   * The cluster to join, and a node of it.
   *
   * @param token the join token, a secret; not needed once the node has joined
   */
  public record Join(String host, int port, String clusterId, Optional<String> token) {
    /**
     * @throws StartException if no token was given
     */
    public String tokenToJoin() {
      return token.orElseThrow(
          () -> new StartException("--join needs --token: coffer token prints one"));
    }

    @Override
    public String toString() {
      return "Join[" + host + ":" + port + "]";
    }
  }

  public int portOrDefault() {
    return port.orElse(PORT_DEFAULT);
  }

  /**
   * @param clusterId from the command line or the file
   * @throws StartException for invalid or incomplete options
   */
  static Optional<ClusterSettings> of(
      NodeOptions options, Path data, Optional<String> clusterId, Environment environment) {
    options.clusterPort().ifPresent(port -> check(port >= 1 && port <= PORT_MAX, "--cluster-port"));
    var host = options.clusterHost().or(() -> options.join().flatMap(_ -> rememberedHost(data)));
    if (host.isEmpty()) {
      check(options.clusterPort().isEmpty() && options.join().isEmpty(), "--cluster-host");
      return Optional.empty();
    }
    var join = options.join().map(address -> join(options, address, clusterId, environment));
    return Optional.of(new ClusterSettings(host.get(), options.clusterPort(), join));
  }

  /** A member that is told to start with {@code --join} keeps its address, as at any start. */
  private static Optional<String> rememberedHost(Path data) {
    return DataFolder.exists(data)
        ? DataFolder.openUnlocked(data).place().map(DataFolder.Place::host)
        : Optional.empty();
  }

  private static Join join(
      NodeOptions options, String address, Optional<String> clusterId, Environment environment) {
    var colon = address.lastIndexOf(':');
    check(colon > 0, "--join");
    var port = OptionNumber.parse("--join", address.substring(colon + 1), 1, PORT_MAX);
    var id =
        clusterId.orElseThrow(
            () -> new StartException("--join needs --cluster-id: coffer status shows it"));
    var token = options.token().map(String::strip).or(() -> environment.text("COFFER_JOIN_TOKEN"));
    return new Join(address.substring(0, colon), port, id, token);
  }

  private static void check(boolean valid, String option) {
    if (!valid) {
      throw new StartException(
          switch (option) {
            case "--cluster-host" -> "--cluster-port and --join need --cluster-host";
            case "--join" -> "--join needs HOST:PORT";
            default -> "--cluster-port needs a number from 1 to " + PORT_MAX;
          });
    }
  }
}
