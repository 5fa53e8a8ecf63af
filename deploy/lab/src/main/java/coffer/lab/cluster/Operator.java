package coffer.lab.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * What an operator does with a local cluster after an accident: starts that may be refused, and the
 * recovery of a quorum. For the thread that starts and stops the cluster's processes.
 */
public final class Operator {
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(5);

  private static final Duration ACCEPTED_MAX = Duration.ofMinutes(1);

  private final LocalCluster cluster;

  public Operator(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * The end of a process.
   *
   * @param complaint its last lines of output
   */
  public record Exit(int code, String complaint) {}

  /** Work on a store that is not part of the cluster. */
  public interface Visit {
    void accept(RootClient client) throws IOException;
  }

  /**
   * Starts a stopped node with its usual arguments, and waits until it serves or ends.
   *
   * @return empty if it serves
   * @throws IOException if it does neither
   */
  public Optional<Exit> start(NodeId node) throws IOException, InterruptedException {
    cluster.launch(node);
    return cluster.process(node).awaitReadyOrExit(LocalCluster.READY_MAX);
  }

  /** As {@link #start}, but with {@code --cluster-id} and without {@code --join}. */
  public Optional<Exit> startAsPartOf(NodeId node, String store)
      throws IOException, InterruptedException {
    var arguments = new ArrayList<>(cluster.commands().serveWithoutJoin(node));
    arguments.addAll(List.of("--cluster-id", store));
    cluster.launch(node, arguments);
    return cluster.process(node).awaitReadyOrExit(LocalCluster.READY_MAX);
  }

  /**
   * Waits until a node that was launched ends by itself.
   *
   * @param serving how long it may serve before; the time of its start does not count
   * @return empty if it still serves
   * @throws IOException if it neither serves nor ends
   */
  public Optional<Exit> awaitExit(NodeId node, Duration serving)
      throws IOException, InterruptedException {
    var process = cluster.process(node);
    var exit = process.awaitReadyOrExit(LocalCluster.READY_MAX);
    return exit.isPresent() ? exit : process.awaitExit(serving);
  }

  /** Runs {@code coffer recover --yes} with the folder of a running node. */
  public SystemCommand.Result recover(NodeId survivor) throws IOException {
    var arguments =
        new ArrayList<>(List.of("recover", "--data", cluster.data(survivor).toString(), "--yes"));
    if (cluster.nodesByZone().nodes().stream().filter(cluster::alive).count() == 1) {
      // No other survivor has to be waited for.
      arguments.addAll(List.of("--wait", "4s"));
    }
    return cluster.commands().attempt(survivor, cluster.product(), arguments, RECOVERY_MAX);
  }

  /**
   * Runs a command that asks a running node, such as {@code drive replace}, until it succeeds: the
   * node may be restarting, or may not have noticed the fault yet. It is that of the node's
   * release.
   *
   * @return its output
   */
  public String run(NodeId node, String... words) throws IOException {
    var arguments = new ArrayList<>(List.of(words));
    arguments.addAll(cluster.drives().options(node));
    long deadline = System.nanoTime() + ACCEPTED_MAX.toNanos();
    while (true) {
      var release = cluster.versions().of(node);
      var result = cluster.commands().attempt(node, release, arguments, RECOVERY_MAX);
      if (result.exit() == 0) {
        return result.output();
      }
      if (System.nanoTime() > deadline) {
        throw new IOException("coffer " + String.join(" ", words) + ": " + result.output());
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  /** Ends the nodes, and lets their disks lose what was not flushed. Needs disk images. */
  public void cutPower(List<NodeId> nodes) throws IOException, InterruptedException {
    var disks = nodes.stream().flatMap(node -> cluster.drives().of(node).stream()).toList();
    if (!cluster.disksAreBounded()) {
      throw new UnsupportedOperationException("the disks are plain folders");
    }
    for (var disk : disks) {
      disk.losePower();
    }
    for (var node : nodes) {
      cluster.kill(node);
    }
    for (var disk : disks) {
      disk.powerOn();
    }
  }

  /** Tells a node to use the empty folder that stands in the place of a drive. */
  public void replace(DriveId drive) throws IOException {
    run(drive.node(), "drive", "replace", cluster.drives().disk(drive).data().toString());
  }

  /** Returns the voters of a group, as reported by any node; empty if none answers. */
  public List<NodeId> voters(String group) {
    return new Health(cluster.nodesByZone(), cluster.network()).voters(group);
  }

  /**
   * Creates another, standalone store on loopback, which runs during the visit.
   *
   * @param folder for its data folder, which is returned, its host folder and its log
   */
  public Path createStore(Path folder, String zone, Visit visit)
      throws IOException, InterruptedException {
    var data = folder.resolve("data");
    var arguments =
        List.of(
            "serve",
            "--data",
            data.toString(),
            "--zone",
            zone,
            "--host",
            "127.0.0.1",
            "--port",
            "0");
    var process =
        NodeProcess.launch(
            cluster.product().words(List.of(), arguments),
            LocalCluster.hostFolderIn(folder),
            folder.resolve("node.log"));
    var removal = new Thread(process::requestStop, "other-store-removal");
    Runtime.getRuntime().addShutdownHook(removal);
    try {
      process.awaitReady(LocalCluster.READY_MAX);
      var endpoint = URI.create(process.readyAt().orElseThrow());
      visit.accept(
          new RootClient(List.of(endpoint), RootCredentials.credentials(System.getenv(), data)));
      return data;
    } finally {
      process.terminate(LocalCluster.STOP_MAX);
      Runtime.getRuntime().removeShutdownHook(removal);
    }
  }

  /**
   * Starts a stopped cluster at new addresses, with {@code --join} for this start only.
   *
   * @param nodes all; each is told where the first is, and the first where the last is
   */
  public void startAtNewAddresses(List<NodeId> nodes) throws IOException, InterruptedException {
    switch (cluster.network()) {
      case NamespaceNetwork namespaces -> namespaces.renumber();
      case LoopbackNetwork loopback -> loopback.rename();
    }
    cluster.commands().forgetJoins();
    for (var node : nodes) {
      var contact = node.equals(nodes.getFirst()) ? nodes.getLast() : nodes.getFirst();
      var arguments = new ArrayList<>(cluster.commands().serve(node));
      arguments.addAll(List.of("--join", cluster.commands().address(contact)));
      cluster.launch(node, arguments);
    }
    for (var node : nodes) {
      cluster.process(node).awaitReady(LocalCluster.READY_MAX);
    }
  }

  /**
   * Starts a second process on a node's machine, at other ports, and waits until it ends.
   *
   * @param folders its data folder and drives
   * @param serving how long it may serve before it is killed
   * @return empty if it had to be killed
   */
  public Optional<Exit> startBeside(NodeId node, List<Path> folders, Duration serving)
      throws IOException, InterruptedException {
    var words =
        cluster
            .product()
            .words(
                cluster.network().jvmOptions(node), cluster.commands().serveBeside(node, folders));
    var process =
        NodeProcess.launch(
            cluster.network().inside(node, words),
            cluster.commands().environment(),
            cluster.log(node).resolveSibling(node + "-beside.log"));
    var removal = new Thread(process::requestStop, "second-process-removal");
    Runtime.getRuntime().addShutdownHook(removal);
    try {
      var exit = process.awaitReadyOrExit(LocalCluster.READY_MAX);
      return exit.isPresent() ? exit : process.awaitExit(serving);
    } finally {
      process.kill();
      Runtime.getRuntime().removeShutdownHook(removal);
    }
  }
}
