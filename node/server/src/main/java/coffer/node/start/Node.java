package coffer.node.start;

import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RememberedStore;
import coffer.node.config.RootCredentials;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.mirror.LateMounts;
import coffer.worker.WorkerStatus;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A running node. {@link StartAttempts} locks its folder, which is the first phase of a start, and
 * {@link #startIn} lists the others. Each phase adds the parts that it starts to the {@link
 * StopOrder}, so the stop is the start in reverse.
 */
public final class Node implements AutoCloseable {
  private final LockedFolder locked;
  private final NodeRole role;

  private Node(LockedFolder locked, NodeRole role) {
    this.locked = locked;
    this.role = role;
  }

  /**
   * The result of a start, for the operator.
   *
   * @param rootCredentials present if Coffer generated them, now or at an earlier start
   * @param authority path of the certificate that clients of an HTTPS endpoint need; empty with the
   *     operator's own
   */
  public record Started(
      Node node, int port, Optional<RootCredentials> rootCredentials, Optional<String> authority) {}

  /**
   * Starts a node for a program that closes and restarts it itself; {@code coffer serve} has a
   * {@link NodeSupervisor} for that. Blocks until the node serves requests.
   *
   * @param restart called, on any thread, when the node must be closed and started again
   * @throws RuntimeException when a part cannot start; started parts are stopped again
   */
  public static Started start(NodeConfiguration configuration, Clock clock, Runnable restart) {
    var remembered = new RememberedStore(configuration);
    var expected = remembered.configuration();
    return remembered.open(
        () -> startFirst(expected, Platform.ofMachine(clock), Supervision.byCaller(restart)),
        started -> started.node().folder());
  }

  /** Starts the node through which a restore fills its folder. */
  public static Node startToRestore(NodeConfiguration configuration, Clock clock) {
    var attempts =
        new StartAttempts(
            Platform.ofMachine(clock), Supervision.byCaller(() -> {}), Optional.empty());
    return attempts.start(configuration.forRestore(), Node::startIn).node();
  }

  /** The first start in a process, which waits for disks that are mounted late. */
  static Started startFirst(
      NodeConfiguration configuration, Platform platform, Supervision supervision) {
    LateMounts.await(configuration);
    DataFolder.requireNoRestore(configuration.data());
    var exposure = configuration.endpoint().exposure();
    if (exposure.tlsByDefault()) {
      exposure.requireSameProtocol(Home.find(configuration).data(), configuration.host());
    }
    return new StartAttempts(platform, supervision, Optional.empty())
        .start(configuration, Node::startIn);
  }

  /**
   * Starts the successor of this node, once that is closed. It knows the drives that were added
   * meanwhile, and never creates a store.
   */
  Started startAgain(NodeConfiguration given) {
    var added = role.drivesAtStop().stream().filter(path -> !path.equals(given.data().normalize()));
    var all = Stream.concat(given.drives().stream(), added).distinct().toList();
    var run = locked.run();
    return new StartAttempts(
            run.platform(), run.supervision(), Optional.of(locked.data().clusterId()))
        .start(given.withDrives(all), Node::startIn);
  }

  /** The phases after the first, which has locked the folder. Each needs those before it. */
  private static Started startIn(LockedFolder locked) {
    var opened = OpenedFolder.open(locked);
    var store = OpenedStore.open(opened);
    var services = NodeServices.start(store);
    var gateway = NodeGateway.assemble(services);
    var background = BackgroundTasks.start(gateway);
    var port = ClientEndpoint.open(gateway, background);
    StartCompletion.await(gateway, port);
    return new Started(
        new Node(locked, store.role()),
        port.port(),
        opened.generatedCredentials(),
        store.certificateToTrust());
  }

  /** The folder with its keys, log and index: the data folder, or a mirror of it. */
  public Path folder() {
    return locked.homePath();
  }

  /** The workers that have not ended. Never blocks. */
  List<WorkerStatus> workers() {
    return locked.run().workers().status();
  }

  boolean isStandalone() {
    return role instanceof StandaloneRole;
  }

  /** Drains the node as its settings say, and stops all parts in reverse order. */
  @Override
  public void close() {
    locked.stopNode();
  }
}
