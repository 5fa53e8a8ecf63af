package coffer.lab.cluster;

import coffer.lab.cluster.ClusterUnderTest.Credentials;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A cluster of processes on this machine. A single node is started with {@code coffer serve} only;
 * otherwise {@code coffer init} creates the first node, and the others join it.
 *
 * <p>The folder of a run contains, for example, {@code z1n1/}, the node's disk with its data folder
 * {@code data/}; {@code host/}, the host folder of all nodes; {@code logs/z1n1.log}, its output;
 * and {@code clocks/z1n1}, the offset of its clock in milliseconds.
 *
 * <p>Only one thread at a time may start, stop or signal processes.
 */
public final class LocalCluster implements ClusterUnderTest {
  /** A node needs a few seconds, or a hundred times that where many programs share two cores. */
  static final Duration READY_MAX = Duration.ofMinutes(4);

  static final Duration STOP_MAX = Duration.ofSeconds(30);

  /**
   * @param folder of the run, which is created
   * @param diskMebibytes size of each node's disk, if disk images can be mounted; 0 for plain
   *     folders
   * @param before the version to start nodes with until they are upgraded
   * @param environment additional variables for all nodes
   * @param namespaces whether to use network namespaces if permitted
   */
  public record Settings(
      Topology topology,
      Path folder,
      ProductCommand product,
      Optional<ProductCommand> before,
      int diskMebibytes,
      Map<String, String> environment,
      boolean namespaces) {
    public Settings {
      var variables = new HashMap<>(environment);
      variables.putAll(hostFolderIn(folder));
      environment = Map.copyOf(variables);
    }
  }

  /** Returns the variable by which nodes keep their keys in this folder, and not in the user's. */
  static Map<String, String> hostFolderIn(Path folder) {
    return Map.of("COFFER_HOST_FOLDER", folder.toAbsolutePath().resolve("host").toString());
  }

  private final List<String> hungStops = new CopyOnWriteArrayList<>();
  private final Settings settings;
  private final NodeNetwork network;
  private final NodeDrives drives;
  private final NodeProcesses processes;

  private final NodeClocks clocks;
  private final NodeVersions versions;
  private final NodeCommands commands;
  private final Optional<NodeControls> controls;
  private volatile String region = "";
  private volatile boolean https;
  private Optional<Credentials> credentials = Optional.empty();
  private final Thread removal = new Thread(this::removeAll, "rig-removal");

  private LocalCluster(
      Settings settings,
      NodeNetwork network,
      List<String> options,
      Optional<List<String>> zonesOfLab) {
    this.controls = zonesOfLab.map(_ -> new NodeControls(settings.folder().resolve("controls")));
    this.settings = settings;

    this.network = network;
    this.processes =
        new NodeProcesses(settings.environment(), new ProcessList(settings.folder()), network);
    this.clocks = new NodeClocks(settings.folder().resolve("clocks"));
    this.versions = new NodeVersions(settings.product(), settings.before());
    this.drives = new NodeDrives(settings.topology(), settings.folder());
    this.commands =
        new NodeCommands(
            settings, network, drives, options, zonesOfLab.orElse(settings.topology().zoneNames()));
  }

  /**
   * Starts all nodes and waits until they serve.
   *
   * @throws IOException if a node does not start; all nodes are then removed
   */
  public static LocalCluster start(Settings settings) throws IOException, InterruptedException {
    return start(settings, List.of());
  }

  /** Like {@link #start(Settings)}, with further options of {@code coffer serve} for all nodes. */
  public static LocalCluster start(Settings settings, List<String> options)
      throws IOException, InterruptedException {
    return start(settings, options, Optional.empty());
  }

  /**
   * Starts the cluster of a lab. Its nodes have {@link #controls}, and end with this process.
   *
   * @param zoneIds the names that the zones have in place of the topology's
   */
  public static LocalCluster start(Settings settings, List<String> options, List<String> zoneIds)
      throws IOException, InterruptedException {
    return start(settings, options, Optional.of(zoneIds));
  }

  private static LocalCluster start(
      Settings settings, List<String> options, Optional<List<String>> zonesOfLab)
      throws IOException, InterruptedException {
    Files.createDirectories(settings.folder());

    var cluster = new LocalCluster(settings, network(settings), options, zonesOfLab);
    Runtime.getRuntime().addShutdownHook(cluster.removal);
    try {
      cluster.startAll();
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }

  private static NodeNetwork network(Settings settings) throws IOException {
    var obstacle = settings.namespaces() ? NamespaceNetwork.obstacle() : "namespaces are disabled";
    return obstacle.isEmpty()
        ? NamespaceNetwork.create(settings.topology())
        : LoopbackNetwork.create(settings.topology(), settings.folder().resolve("hosts"), obstacle);
  }

  /** Returns the reason why nodes cannot have disk images; empty if they can. */
  public static String diskObstacle(Path folder) throws IOException {
    Files.createDirectories(folder);
    return NodeDisk.obstacle(folder);
  }

  /** Returns the reason why links between nodes cannot be broken; empty if they can. */
  public static String networkObstacle() {
    return NamespaceNetwork.obstacle();
  }

  private void startAll() throws IOException, InterruptedException {
    var nodes = settings.topology().nodes();
    drives.create(settings.diskMebibytes());
    var first = nodes.getFirst();
    if (!settings.topology().isStandalone()) {
      commands.init(first, data(first));
    }
    launch(first);
    processes.of(first).awaitReady(READY_MAX);
    region = processes.of(first).region();
    https = processes.of(first).readyAt().orElse("").startsWith("https:");
    for (var node : nodes.subList(1, nodes.size())) {
      launch(node);
    }
    for (var node : nodes.subList(1, nodes.size())) {
      processes.awaitJoined(node, READY_MAX, () -> launch(node));
    }
  }

  /** Starts a node's process, with the same arguments each time, and does not wait for it. */
  public void launch(NodeId node) throws IOException {
    launch(node, commands.serve(node));
  }

  void launch(NodeId node, List<String> arguments) throws IOException {
    var jvm = new ArrayList<>(NodeCommands.scrubOptions(settings.topology()));
    jvm.addAll(network.jvmOptions(node));
    if (controls.isPresent()) {
      jvm.add(controls.get().prepare(node));
    }
    var command = clocks.following(node, versions.toServe(node));
    var words = network.inside(node, command.words(jvm, arguments));
    processes.launch(node, words, log(node));
  }

  /** Returns the way to the control ports of the nodes, which only the cluster of a lab has. */
  public NodeControls controls() {
    return controls.orElseThrow();
  }

  /** Returns the region that the first node has named at its start. */
  public String region() {
    return region;
  }

  /** Whether the nodes' configuration has turned on TLS for clients. */
  public boolean servesHttps() {
    return https;
  }

  /** Returns the ID of a node's zone. */
  public String zoneOf(NodeId node) {
    return commands.zoneOf(node);
  }

  public NodeVersions versions() {
    return versions;
  }

  public Topology nodesByZone() {
    return settings.topology();
  }

  public NodeNetwork network() {
    return network;
  }

  public ProductCommand product() {
    return settings.product();
  }

  public NodeDisk disk(NodeId node, boolean bounded) {
    var disk = drives.of(node).getFirst();
    if (bounded && !disk.bounded()) {
      throw new UnsupportedOperationException("the disk of " + node + " is a plain folder");
    }
    return disk;
  }

  /** Whether disks can be filled and can lose power. */
  public boolean disksAreBounded() {
    return drives.areBounded();
  }

  public NodeDrives drives() {
    return drives;
  }

  public Path data(NodeId node) {
    return disk(node, false).data();
  }

  /** Returns the log file with the node's output, which restarts append to. */
  public Path log(NodeId node) {
    return settings.folder().resolve("logs").resolve(node.name() + ".log");
  }

  /** Shifts the node's clock, unless it still runs the earlier version. */
  public void setClock(NodeId node, Duration offset) throws IOException {
    clocks.set(node, offset);
  }

  /** Kills the node with SIGKILL. */
  public void kill(NodeId node) throws InterruptedException {
    processes.of(node).kill();
  }

  /** Returns the file by which {@link #killAtFlush} tells an agent in the nodes when to crash. */
  public static Path lastFlush(Path folder) {
    return folder.toAbsolutePath().resolve("last-flush");
  }

  /**
   * Lets every running node crash in place of a flush, after the given number of further flushes.
   */
  public void killAtFlush(long flushes) throws IOException, InterruptedException {
    processes.crashAtFlush(lastFlush(settings.folder()), flushes);
  }

  /** Starts all nodes and lets them crash in place of a flush during their start. */
  public void startAndKillAtFlush(long flushes) throws IOException, InterruptedException {
    for (var node : settings.topology().nodes()) {
      launch(node);
    }
    killAtFlush(flushes);
  }

  /**
   * Stops a node that has no fault. If it must be killed, that is one of the {@link #hungStops}.
   */
  public void stop(NodeId node) throws InterruptedException {
    if (!terminate(node)) {
      hungStops.add(
          "%s was killed %d s after SIGTERM; its log says what the stop waited for"
              .formatted(node, STOP_MAX.toSeconds()));
    }
  }

  @Override
  public Optional<List<String>> violations() throws IOException {
    return Optional.of(new NodeLogs(settings.folder().resolve("logs")).violations());
  }

  @Override
  public List<String> hungStops() {
    return List.copyOf(hungStops);
  }

  /** Stops the node with SIGTERM; false if it had to be killed. */
  public boolean terminate(NodeId node) throws InterruptedException {
    network.stopping(node);
    return processes.of(node).terminate(STOP_MAX);
  }

  public void pause(NodeId node) throws IOException {
    processes.of(node).pause();
  }

  public void resume(NodeId node) throws IOException {
    processes.of(node).resume();
  }

  /** Lets a node run for only a percentage of the time, until the result is closed. */
  public CpuShare starve(NodeId node, int percent, Duration atMost) throws IOException {
    return new CpuShare(processes.of(node).pid(), percent, atMost);
  }

  public boolean alive(NodeId node) {
    return processes.of(node).alive();
  }

  /** Whether the node's process is alive and not paused. For any thread. */
  public boolean running(NodeId node) {
    return processes.of(node).running();
  }

  NodeProcess process(NodeId node) {
    return processes.of(node);
  }

  NodeCommands commands() {
    return commands;
  }

  /**
   * Restarts a stopped or killed node with the same arguments.
   *
   * @throws IOException if it does not become ready
   */
  public void restart(NodeId node) throws IOException, InterruptedException {
    restart(List.of(node));
  }

  /** Starts all nodes before waiting for any, since some are ready only with a quorum. */
  public void restart(List<NodeId> nodes) throws IOException, InterruptedException {
    for (var node : nodes) {
      if (!processes.of(node).alive()) {
        launch(node);
      }
    }
    for (var node : nodes) {
      processes.of(node).awaitReady(READY_MAX);
    }
  }

  /** Deletes a stopped node's data and lets it join again with a new token. */
  public void wipeAndRejoin(NodeId node) throws IOException, InterruptedException {
    if (settings.topology().isStandalone()) {
      throw new UnsupportedOperationException("a single node has no cluster to join");
    }
    for (var disk : drives.of(node)) {
      disk.wipe();
    }
    rejoin(node);
  }

  /**
   * Lets a stopped node without a data folder join with a new token, and with the drives it has.
   */
  public void rejoin(NodeId node) throws IOException, InterruptedException {
    var contact =
        settings.topology().nodes().stream()
            .filter(other -> !other.equals(node) && alive(other))
            .findFirst()
            .orElseThrow(() -> new IOException("no other node is running"));
    commands.rejoin(node, data(contact), contact);
    restart(node);
  }

  /** Returns the leader of a group, as reported by any node. */
  public Optional<NodeId> leader(String group) {
    return new Health(settings.topology(), network).leader(group);
  }

  @Override
  public List<URI> endpoints() {
    return settings.topology().nodes().stream().map(network::endpoint).toList();
  }

  @Override
  public List<URI> endpointsIn(String zone) {
    return settings.topology().nodes().stream()
        .filter(node -> zoneOf(node).equals(zone))
        .map(network::endpoint)
        .toList();
  }

  /**
   * Returns the credentials from the environment or the first node's data folder, which are cached
   * since that disk may be wiped.
   */
  @Override
  public synchronized Credentials credentials() {
    var found =
        credentials.orElseGet(
            () ->
                RootCredentials.credentials(
                    processes.environment(), data(settings.topology().nodes().getFirst())));
    credentials = Optional.of(found);
    return found;
  }

  @Override
  public List<String> zones() {
    return commands.zoneIds();
  }

  @Override
  public List<Path> dataFolders() {
    var folders = new ArrayList<Path>();
    settings.topology().nodes().forEach(node -> folders.addAll(drives.folders(node)));
    folders.add(settings.folder().resolve("logs"));
    return folders;
  }

  @Override
  public String topology() {
    return settings.topology() + ", " + network.describe();
  }

  @Override
  public boolean awaitHealed(Duration atMost) throws InterruptedException {
    return new Health(settings.topology(), network).awaitHealthy(atMost, processes::someEnded);
  }

  @Override
  public boolean awaitScrubbed(Duration atMost) throws InterruptedException {
    return settings.topology().equals(new Topology(1, 1)) || ScrubWait.of(this).await(atMost);
  }

  /** Compares the replicas; leaves all nodes stopped. */
  @Override
  public Optional<List<String>> replicaDifferences() throws InterruptedException {
    return settings.topology().equals(new Topology(1, 1))
        ? Optional.empty()
        : Optional.of(new ReplicaCheck(this, settings).differences());
  }

  /** Sends SIGTERM to all nodes, without waiting. */
  void requestStop() {
    processes.requestStop();
  }

  private void removeAll() {
    drives.thaw();
    processes.close();
    network.close();
    drives.close();
  }

  /**
   * Kills all nodes and removes networks and mounts. Logs remain, and so does data in plain
   * folders.
   */
  @Override
  public void close() {
    removeAll();
    try {
      Runtime.getRuntime().removeShutdownHook(removal);
    } catch (IllegalStateException ending) {
      // The JVM is shutting down, and the hook runs.
    }
  }
}
