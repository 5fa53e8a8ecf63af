package coffer.lab.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A network on loopback, which needs no permissions. Each node has an address of its own, and so
 * has each way from a node to another, where a relay listens:
 *
 * <pre>
 *   127.N.1.1:9000        the first node's port for clients, behind a relay on 127.0.0.1
 *   127.N.1.1:9100-9102   its ports for other nodes
 *   127.N.1.2:9100-9102   the relay from the first node to the second
 * </pre>
 *
 * Nodes have names, which each finds in a hosts file of its own, {@code hosts/z1n1}: its own name
 * stands there with its address, the others' names with the addresses of its relays to them.
 *
 * <p>Where loopback has only 127.0.0.1, as on macOS, a single node listens there, at a port of its
 * own.
 */
final class LoopbackNetwork implements NodeNetwork {
  private static final String LOCALHOST = "127.0.0.1";
  private static final String DOMAIN = ".internal";
  private static final int S3_PORT = 9000;
  private static final int CLUSTER_PORT = 9100;

  /** Nodes use three consecutive ports between them. */
  private static final int PORTS_BETWEEN_NODES = 3;

  private static final int SUBNET_MIN = 16;
  private static final int SUBNET_MAX = 250;
  private static final int SUBNETS_TRIED = 50;

  /**
   * The first of the ports for single nodes, two for each subnet. Systems assign only higher ones.
   */
  private static final int LONE_PORTS = 19_000;

  private final String reason;
  private final int subnet;
  private final boolean onlyLocalhost = !LoopbackAddresses.areMany();
  private final List<NodeId> nodes;
  private final Path hosts;

  /** Keeps other labs out of the subnet, also while none of its nodes listens. */
  private final ServerSocket claim = new ServerSocket();

  private final Map<NodeId, Relay> clients = new HashMap<>();

  /** The relays between nodes, by the node to which they lead. */
  private final Map<NodeId, List<Relay>> relays = new HashMap<>();

  private final Map<NodeId, Gate> clientGates = new HashMap<>();
  private final Map<Way, Gate> gates = new HashMap<>();
  private final Map<Way, Link> links = new HashMap<>();
  private int renamings;

  /** From one node to another. */
  private record Way(NodeId from, NodeId to) {}

  private LoopbackNetwork(String reason, int subnet, List<NodeId> nodes, Path hosts)
      throws IOException {
    this.reason = reason;
    this.subnet = subnet;
    this.nodes = nodes;
    this.hosts = hosts;
  }

  /**
   * @param hosts folder for the hosts files, which is created
   * @param reason why namespaces are not used
   */
  static LoopbackNetwork create(Topology topology, Path hosts, String reason) throws IOException {
    if (!topology.isStandalone() && !LoopbackAddresses.areMany()) {
      throw new IOException(
          "a lab of several nodes needs all addresses of 127.0.0.0/8, but this machine has only"
              + " 127.0.0.1: use --zones 1 with one node");
    }
    int first = ThreadLocalRandom.current().nextInt(SUBNET_MIN, SUBNET_MAX);
    for (int tried = 0; ; tried++) {
      int subnet = SUBNET_MIN + (first + tried) % (SUBNET_MAX - SUBNET_MIN);
      var network = new LoopbackNetwork(reason, subnet, topology.nodes(), hosts);
      try {
        network.build();
        return network;
      } catch (IOException taken) {
        network.close();
        if (tried == SUBNETS_TRIED) {
          throw taken;
        }
      }
    }
  }

  private void build() throws IOException {
    claim.bind(
        onlyLocalhost
            ? new InetSocketAddress(LOCALHOST, s3Port(nodes.getFirst()) + 1)
            : new InetSocketAddress("127." + subnet + ".0.1", CLUSTER_PORT));
    Files.createDirectories(hosts);
    for (var node : nodes) {
      // Nobody else may have the addresses that the node will use.
      requireFree(host(node), s3Port(node));
      for (int port = CLUSTER_PORT;
          !onlyLocalhost && port < CLUSTER_PORT + PORTS_BETWEEN_NODES;
          port++) {
        requireFree(host(node), port);
      }
      clientGates.put(node, new Gate());
      var free = new Link(new SplittableRandom());
      var s3 = new InetSocketAddress(host(node), s3Port(node));
      clients.put(
          node,
          Relay.start(
              new InetSocketAddress(LOCALHOST, 0),
              () -> s3,
              new Relay.Route(gateOfClients(node), free, free)));
      for (var other : nodes) {
        gates.put(new Way(node, other), new Gate());
        links.put(new Way(node, other), new Link(new SplittableRandom()));
      }
    }
    for (var node : nodes) {
      for (var other : nodes) {
        if (!other.equals(node)) {
          relay(node, other);
        }
      }
    }
    writeHosts();
  }

  private void writeHosts() throws IOException {
    for (var node : nodes) {
      var names = new StringBuilder(LOCALHOST + " localhost\n");
      for (var other : nodes) {
        names.append(address(node, other)).append(' ').append(clusterHost(other)).append('\n');
      }
      Files.writeString(hosts(node), names);
    }
  }

  /** Gives all nodes other names. The former ones no longer resolve. */
  void rename() throws IOException {
    renamings++;
    writeHosts();
  }

  private static void requireFree(String host, int port) throws IOException {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
    }
  }

  private void relay(NodeId from, NodeId to) throws IOException {
    var route = new Relay.Route(gate(from, to), link(from, to), link(to, from));
    for (int port = CLUSTER_PORT; port < CLUSTER_PORT + PORTS_BETWEEN_NODES; port++) {
      var target = new InetSocketAddress(host(to), port);
      relays
          .computeIfAbsent(to, _ -> new ArrayList<>())
          .add(Relay.start(new InetSocketAddress(address(from, to), port), () -> target, route));
    }
  }

  private Gate gate(NodeId from, NodeId to) {
    return known(gates.get(new Way(from, to)));
  }

  private Link link(NodeId from, NodeId to) {
    return known(links.get(new Way(from, to)));
  }

  private Gate gateOfClients(NodeId node) {
    return known(clientGates.get(node));
  }

  private static <T> T known(@Nullable T found) {
    if (found == null) {
      throw new IllegalArgumentException("no such node");
    }
    return found;
  }

  private String address(NodeId from, NodeId to) {
    if (onlyLocalhost) {
      return LOCALHOST;
    }
    return "127." + subnet + "." + (nodes.indexOf(from) + 1) + "." + (nodes.indexOf(to) + 1);
  }

  private Path hosts(NodeId node) {
    return hosts.resolve(node.name());
  }

  @Override
  public String obstacleToNamespaces() {
    return reason;
  }

  @Override
  public String describe() {
    return "relays on loopback between all nodes, 127." + subnet + ".0.0/16, since " + reason;
  }

  @Override
  public String host(NodeId node) {
    return address(node, node);
  }

  @Override
  public String clusterHost(NodeId node) {
    return node.name() + (renamings == 0 ? "" : "-" + renamings) + DOMAIN;
  }

  @Override
  public List<String> jvmOptions(NodeId node) {
    return List.of("-Djdk.net.hosts.file=" + hosts(node));
  }

  @Override
  public int s3Port(NodeId node) {
    return onlyLocalhost ? LONE_PORTS + 2 * subnet : S3_PORT;
  }

  @Override
  public int clusterPort(NodeId node) {
    return CLUSTER_PORT;
  }

  @Override
  public URI endpoint(NodeId node) {
    return URI.create("http://" + LOCALHOST + ":" + known(clients.get(node)).port());
  }

  @Override
  public void started(NodeId node) {
    relaysTo(node).forEach(Relay::review);
  }

  @Override
  public void stopping(NodeId node) {
    known(clients.get(node)).expectStop();
  }

  @Override
  public void stopped(NodeId node) {
    relaysTo(node).forEach(Relay::refuse);
  }

  private List<Relay> relaysTo(NodeId node) {
    var all = new ArrayList<>(relays.getOrDefault(node, List.of()));
    all.add(known(clients.get(node)));
    return all;
  }

  @Override
  public List<String> inside(NodeId node, List<String> command) {
    return List.copyOf(command);
  }

  @Override
  public Undo cut(NodeId from, NodeId to) {
    return gate(from, to).close();
  }

  @Override
  public Undo cutClients(NodeId node) {
    return gateOfClients(node).close();
  }

  @Override
  public Undo lose(NodeId node, double probability) throws IOException {
    var losing = LinkCondition.losing(probability);
    var steps = new ArrayList<Steps.Step>();
    for (var other : nodes) {
      steps.add(() -> change(node, other, losing));
      steps.add(() -> change(other, node, losing));
    }
    return Steps.apply(steps);
  }

  @Override
  public Undo slow(NodeId node, long kilobitsPerSecond) throws IOException {
    return from(node, LinkCondition.limited(Math.max(1, kilobitsPerSecond * 1000 / Byte.SIZE)));
  }

  @Override
  public Undo delay(NodeId node, Duration delay, Duration jitter) throws IOException {
    return from(node, LinkCondition.delayed(delay, jitter));
  }

  private Undo from(NodeId node, LinkCondition condition) throws IOException {
    var steps = new ArrayList<Steps.Step>();
    for (var other : nodes) {
      steps.add(() -> change(node, other, condition));
    }
    return Steps.apply(steps);
  }

  @Override
  public Undo change(NodeId from, NodeId to, LinkCondition condition) {
    return link(from, to).add(condition);
  }

  @Override
  public void close() {
    clientGates.values().forEach(Gate::remove);
    gates.values().forEach(Gate::remove);
    clients.values().forEach(Relay::close);
    relays.values().forEach(toOne -> toOne.forEach(Relay::close));
    try {
      claim.close();
    } catch (IOException ignored) {
      // It is closed either way.
    }
  }
}
