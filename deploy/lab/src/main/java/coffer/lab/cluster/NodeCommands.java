package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@code coffer} commands that create, join and serve a cluster. */
final class NodeCommands {
  /** Limit of the scrub rate of all nodes together, in MiB/s. */
  private static final int SCRUB_MIB_PER_SECOND = 192;

  private static final Duration COMMAND_MAX = Duration.ofMinutes(1);
  private static final String SPARE_PORT = "9050";

  private final LocalCluster.Settings settings;
  private final NodeNetwork network;
  private final NodeDrives drives;
  private final List<String> options;
  private final List<String> zoneIds;
  private final Map<NodeId, List<String>> joins = new HashMap<>();
  private String clusterId = "";

  NodeCommands(
      LocalCluster.Settings settings,
      NodeNetwork network,
      NodeDrives drives,
      List<String> options,
      List<String> zoneIds) {
    this.zoneIds = List.copyOf(zoneIds);
    this.options = List.copyOf(options);
    this.settings = settings;
    this.drives = drives;
    this.network = network;
  }

  /** Creates the first node's data folder, and the token with which the others join. */
  void init(NodeId first, Path data) throws IOException {
    var arguments =
        new ArrayList<>(List.of("init", "--data", data.toString(), "--zone", zoneOf(first)));
    arguments.addAll(place(first));
    int config = options.indexOf("--config");
    if (config >= 0) {
      arguments.addAll(options.subList(config, config + 2));
    }
    var printed = coffer(first, arguments);
    clusterId = value(printed, "cluster");
    var token = value(printed, "token");
    var nodes = settings.topology().nodes();
    nodes.subList(1, nodes.size()).forEach(node -> joins.put(node, join(first, token)));
  }

  /** Lets a node without data join again with a new token from another node. */
  void rejoin(NodeId node, Path contactsData, NodeId contact) throws IOException {
    var printed = coffer(contact, List.of("token", "--data", contactsData.toString()));
    // Some options make the JVM print lines of its own first.
    var last = printed.substring(printed.lastIndexOf('\n') + 1);
    var token = printed.startsWith("token ") ? value(printed, "token") : last.strip();
    joins.put(node, join(contact, token));
  }

  /** Returns the arguments that start the node. */
  List<String> serve(NodeId node) {
    var arguments = new ArrayList<>(serveWithoutJoin(node));
    arguments.addAll(joins.getOrDefault(node, List.of()));
    return arguments;
  }

  /** Returns the arguments that start a node whose folder is part of the store already. */
  List<String> serveWithoutJoin(NodeId node) {
    var arguments =
        new ArrayList<>(
            List.of(
                "serve",
                "--zone",
                zoneOf(node),
                "--host",
                network.host(node),
                "--port",
                Integer.toString(network.s3Port(node))));
    arguments.addAll(drives.options(node));
    arguments.addAll(options);
    if (!settings.topology().isStandalone()) {
      arguments.addAll(place(node));
    }
    return arguments;
  }

  /** Drops {@code --join} from all later starts. */
  void forgetJoins() {
    settings
        .topology()
        .nodes()
        .forEach(node -> joins.put(node, List.of("--cluster-id", clusterId)));
  }

  /** Returns the arguments that start other folders on the node's machine, at other ports. */
  List<String> serveBeside(NodeId node, List<Path> folders) {
    var arguments = new ArrayList<>(List.of("serve", "--host", network.host(node), "--port", "0"));
    arguments.addAll(
        List.of("--cluster-host", network.clusterHost(node), "--cluster-port", SPARE_PORT));
    arguments.addAll(NodeDrives.options(folders));
    return arguments;
  }

  List<String> zoneIds() {
    return zoneIds;
  }

  String zoneOf(NodeId node) {
    return zoneIds.get(node.zone() - 1);
  }

  Map<String, String> environment() {
    return settings.environment();
  }

  String address(NodeId node) {
    return network.clusterHost(node) + ":" + network.clusterPort(node);
  }

  private List<String> place(NodeId node) {
    return List.of(
        "--cluster-host",
        network.clusterHost(node),
        "--cluster-port",
        Integer.toString(network.clusterPort(node)));
  }

  private List<String> join(NodeId contact, String token) {
    return List.of("--join", address(contact), "--cluster-id", clusterId, "--token", token);
  }

  /** Returns the rest of the line that begins with the name. */
  private static String value(String printed, String name) throws IOException {
    return printed
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.substring(name.length() + 1).strip())
        .findFirst()
        .orElseThrow(() -> new IOException("coffer did not print its " + name + ": " + printed));
  }

  /** Runs a {@code coffer} command in the node's network and returns its output. */
  private String coffer(NodeId node, List<String> arguments) throws IOException {
    var product = settings.before().orElse(settings.product());
    var result = attempt(node, product, arguments, COMMAND_MAX);
    if (result.exit() != 0) {
      throw new IOException("coffer " + arguments.getFirst() + ": " + result.output());
    }
    return result.output();
  }

  /**
   * Runs a {@code coffer} command in the node's network, and returns its result if it fails too.
   */
  SystemCommand.Result attempt(
      NodeId node, ProductCommand product, List<String> arguments, Duration atMost)
      throws IOException {
    var words = network.inside(node, product.words(network.jvmOptions(node), arguments));
    return SystemCommand.attempt(settings.environment(), words, atMost);
  }

  /** Returns JVM options that let nodes scrub a small store every few seconds. */
  static List<String> scrubOptions(Topology topology) {
    return List.of(
        "-Dcoffer.scrub.mib=" + SCRUB_MIB_PER_SECOND / topology.nodes().size(),
        "-Dcoffer.scrub.pause.ms=5000",
        "-Dcoffer.index.scrub.ms=5000");
  }
}
