package coffer.simulation.cluster;

import coffer.node.index.IndexNode;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.start.ClusterFolder;
import coffer.simulation.limit.Limit;
import coffer.simulation.machine.Host;
import coffer.simulation.machine.Network;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The nodes that should be members of a cluster, and the network between them. */
public final class SimulatedCluster {
  private static final Duration JOIN_MAX = Duration.ofMinutes(3);

  private final Setup setup;
  private final Network network;
  private final Consumer<String> report;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final CrashPoint.Watchers watchers = new CrashPoint.Watchers();
  private final SweptBlobs swept = new SweptBlobs();
  private List<String> invitation = List.of();
  private int hostsCreated;
  private Duration garbageHold = Duration.ZERO;
  private boolean quarantineWasFull;

  /**
   * @param report is told the label of each limit and period that a node reaches
   */
  public SimulatedCluster(Setup setup, Consumer<String> report) {
    this.report =
        report.andThen(
            label -> quarantineWasFull |= label.equals(Limit.QUARANTINE_ENTRIES.label()));
    this.setup = setup;
    network = new Network(Duration.ofMillis(setup.latencyMillis()));
  }

  /** Starts the first node, and has the others join at the same time. Blocks. */
  public void form(RandomGenerator random) throws IOException {
    var first = add(random);
    Time.require("the first node starts", JOIN_MAX, first::absence);
    // Nodes join with this token throughout the run.
    var day = Duration.ofDays(1);
    var token = first.ask(_ -> ClusterFolder.token(first.configuration(), day, Clock.systemUTC()));
    invitation = List.of("--cluster-id", token.clusterId(), "--token", token.token());
    while (nodes.size() < setup.nodes()) {
      add(random);
    }
    nodes.forEach(node -> Time.require("all nodes join", JOIN_MAX, node::absence));
  }

  /** Starts a node on a new host, and does not wait for it to join. */
  public SimulatedNode add(RandomGenerator random) throws IOException {
    return add(random, "zone1-az" + (1 + hostsCreated % setup.zones()));
  }

  public SimulatedNode add(RandomGenerator random, String zone) throws IOException {
    var host = new Host(++hostsCreated, network);
    int drives = random.nextInt(setup.drivesMin(), setup.drivesMax() + 1);
    for (int drive = 0; drive < drives; drive++) {
      host.addDevice(driveBytes(random));
    }
    var node = new SimulatedNode(host, zone, setup, this::joinOptions, report, this::equip);
    nodes.add(node);
    node.start();
    return node;
  }

  /** Gives a new process the parts through which patches tell of it. */
  private void equip(SimulatedProcess process) {
    process.put(CrashPoint.Watchers.class, watchers);
    process.put(SweptBlobs.class, swept);
  }

  public static long driveBytes(RandomGenerator random) {
    return random.nextLong(1, 5) << 40;
  }

  private List<String> joinOptions() {
    var options = new ArrayList<>(invitation);
    if (!invitation.isEmpty()) {
      options.addAll(List.of("--join", any().host().address() + ":" + SimulatedNode.PORT));
    }
    return options;
  }

  /** Notes that the node has been decommissioned. */
  public void forget(SimulatedNode node) {
    nodes.remove(node);
  }

  /** Notes that an interrupted backup or an abandoned download may hold garbage for so long. */
  public void noteHold(Duration longest) {
    garbageHold = Collections.max(List.of(garbageHold, longest));
  }

  /** For how much longer than usual the cluster may keep garbage. */
  public Duration garbageHold() {
    return garbageHold;
  }

  /**
   * For how much longer than usual the cluster may keep unreferenced blobs. Those that a full
   * quarantine cannot list wait for the group before them, and then pass both periods themselves.
   */
  public Duration quarantineBacklog() {
    return quarantineWasFull
        ? Duration.ofSeconds(setup.graceSeconds() + setup.quarantineSeconds())
        : Duration.ZERO;
  }

  /** A random node, and one that serves if there is one. */
  public SimulatedNode any() {
    return anyBut(List.of());
  }

  public SimulatedNode anyBut(List<SimulatedNode> avoided) {
    var serving = nodes.stream().filter(node -> node.serves() && !avoided.contains(node)).toList();
    var choices = serving.isEmpty() ? nodes : serving;
    return choices.get(Scheduler.current().random().nextInt(choices.size()));
  }

  /** A node that believes that it leads the group. */
  public Optional<SimulatedNode> leader(String group) {
    return nodes.stream()
        .filter(node -> node.serves() && index(node).index().leads(group))
        .findFirst();
  }

  /** Whether a node that serves knows that the index nodes take buckets. */
  public boolean hasIndexNodes() {
    return setup.index() != IndexPlan.OFF
        && nodes.stream()
            .filter(SimulatedNode::serves)
            .anyMatch(node -> index(node).chosenGroups().isReady(GroupDirectory.OBJECTS));
  }

  private static IndexNode index(SimulatedNode serving) {
    return serving.host().process().orElseThrow().get(IndexNode.class);
  }

  public SweptBlobs swept() {
    return swept;
  }

  public CrashPoint.Watchers watchers() {
    return watchers;
  }

  public List<SimulatedNode> nodes() {
    return List.copyOf(nodes);
  }

  public List<SimulatedNode> nodesIn(String zone) {
    return nodes.stream().filter(node -> node.zone().equals(zone)).toList();
  }

  public Network network() {
    return network;
  }

  public Setup setup() {
    return setup;
  }
}
