package coffer.clients;

import coffer.fixture.FreePorts;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A cluster of embedded nodes, with a process only for a node that the test kills. It takes far
 * less CPU time than a {@link StartedCluster}.
 */
final class JoinedNodes implements AutoCloseable {
  static final String ZONE = "zone1-az1";
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);

  private final List<StartedServer> nodes = new CopyOnWriteArrayList<>();
  private final List<String> options;
  private final InstantSource clock;

  interface Step<T, R> {
    R apply(T to) throws Exception;
  }

  /**
   * Starts the first node.
   *
   * @param options of all nodes
   */
  JoinedNodes(Path data, String... options) throws Exception {
    this(data, InstantSource.system(), options);
  }

  /** With one clock for all embedded nodes. */
  JoinedNodes(Path data, InstantSource clock, String... options) throws Exception {
    this.clock = clock;
    this.options = List.of(options);
    nodes.add(StartedServer.embeddedIn(data, clock, options(ZONE)));
  }

  /** Starts the folders of a stopped cluster in one zone, at new addresses. */
  JoinedNodes(List<Path> folders) throws Exception {
    clock = InstantSource.system();
    options = List.of();
    var ports = new ArrayList<Integer>();
    for (var _ : folders) {
      ports.add(FreePorts.inARow(3));
    }
    var id = DataFolder.openUnlocked(folders.getFirst()).clusterId();
    together(
        folders,
        data -> {
          int at = folders.indexOf(data);
          return added(
              StartedServer.embeddedIn(
                  data,
                  "--cluster-host=127.0.0.1",
                  "--cluster-port=" + ports.get(at),
                  "--cluster-id=" + id,
                  "--join=127.0.0.1:" + ports.get(at == 0 ? 1 : 0)));
        });
  }

  StartedServer first() {
    return nodes.getFirst();
  }

  List<StartedServer> all() {
    return List.copyOf(nodes);
  }

  /** Nodes that join at the same time, one in each of the zones. */
  List<StartedServer> join(String... zones) throws Exception {
    var invitation = invitation();
    return together(
        List.of(zones),
        zone -> added(StartedServer.embeddedWith(clock, options(zone, invitation))));
  }

  /** A node that joins with its own folder and options. */
  StartedServer joinIn(Path data, String zone, String... more) throws Exception {
    var own = Stream.concat(Stream.of(invitation()), Stream.of(more)).toArray(String[]::new);
    return added(StartedServer.embeddedIn(data, options(zone, own)));
  }

  StartedServer joinProcess() throws Exception {
    return added(StartedServer.start(options(ZONE, invitation())));
  }

  private StartedServer added(StartedServer node) {
    nodes.add(node);
    return node;
  }

  /** Ends a node that has left the cluster. */
  void remove(StartedServer node) throws IOException {
    nodes.remove(node);
    node.close();
  }

  private String[] invitation() {
    var folder = DataFolder.openUnlocked(first().data());
    return new String[] {
      "--join=127.0.0.1:" + folder.place().orElseThrow().port(),
      "--cluster-id=" + folder.clusterId(),
      "--token=" + first().joinToken()
    };
  }

  private String[] options(String zone, String... more) throws IOException {
    var own =
        List.of(
            "--zone=" + zone, "--cluster-host=127.0.0.1", "--cluster-port=" + FreePorts.inARow(3));
    return Stream.of(own, options, List.of(more)).flatMap(List::stream).toArray(String[]::new);
  }

  /** At the same time, since each waits for a quorum. */
  static void startAgain(List<StartedServer> stopped)
      throws ExecutionException, InterruptedException {
    together(
        stopped,
        node -> {
          node.startAgain();
          return node;
        });
  }

  static void stop(List<StartedServer> running) throws ExecutionException, InterruptedException {
    together(
        running,
        node -> {
          node.stop();
          return node;
        });
  }

  static <T, R> List<R> together(List<T> all, Step<T, R> step)
      throws ExecutionException, InterruptedException {
    var calls = all.stream().<Callable<R>>map(one -> () -> step.apply(one)).toList();
    try (var threads = Executors.newCachedThreadPool()) {
      var results = new ArrayList<R>();
      for (var result : threads.invokeAll(calls)) {
        results.add(result.get());
      }
      return results;
    }
  }

  /** Waits until a node says so of its cluster. */
  static ClusterStatus await(StartedServer node, Predicate<ClusterStatus> wished) {
    return HealthPages.await(() -> StatusPage.ask(node.endpoint()), wished, WAIT_MAX);
  }

  @Override
  public void close() throws ExecutionException {
    try {
      together(
          nodes,
          node -> {
            node.close();
            return node;
          });
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
