package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.peer.placement.GroupDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Four embedded nodes in one zone, of which three are index nodes. Blobs that no row names are
 * deleted within seconds.
 */
final class IndexCluster implements AutoCloseable {
  /** A general purpose bucket from before the choice, which therefore is in the region's group. */
  static final String EARLIER_BUCKET = "earlier";

  private static final Duration HEALTH_MAX = Duration.ofMinutes(2);

  private final JoinedNodes nodes;

  private IndexCluster(JoinedNodes nodes) {
    this.nodes = nodes;
  }

  /** The first node and one more in each of these zones, of which none is an index node yet. */
  static IndexCluster unchosen(Path folder, String... furtherZones) throws Exception {
    var settings =
        Files.writeString(
            folder.resolve("coffer.conf"),
            "lifecycle { garbage-grace = 2s, garbage-interval = 1s, quarantine = 1s }");
    var cluster =
        new IndexCluster(new JoinedNodes(folder.resolve("first"), "--config", settings.toString()));
    try {
      cluster.nodes.join(furtherZones);
      cluster.awaitHealth();
      return cluster;
    } catch (Exception | AssertionError failed) {
      cluster.close();
      throw failed;
    }
  }

  /** Returns once the index nodes take buckets. */
  static IndexCluster start(Path folder) throws Exception {
    return start(folder, List.of(EARLIER_BUCKET));
  }

  /** Without any bucket. The first node takes the keys in {@code first}, if that folder exists. */
  static IndexCluster startEmpty(Path folder) throws Exception {
    return start(folder, List.of());
  }

  private static IndexCluster start(Path folder, List<String> earlier) throws Exception {
    var cluster = unchosen(folder, ZONE, ZONE, ZONE);
    try {
      try (var s3 = cluster.nodes.first().s3()) {
        earlier.forEach(bucket -> s3.createBucket(b -> b.bucket(bucket)));
      }
      cluster.choose(cluster.all().subList(1, 4));
      return cluster;
    } catch (Exception | AssertionError failed) {
      cluster.close();
      throw failed;
    }
  }

  /** Starts the data folders of such a cluster. */
  static IndexCluster reopen(List<Path> folders) throws Exception {
    return new IndexCluster(new JoinedNodes(folders));
  }

  /** For a test that adds or removes nodes. */
  JoinedNodes nodes() {
    return nodes;
  }

  List<StartedServer> all() {
    return nodes.all();
  }

  List<StartedServer> indexNodes() {
    return all().stream().filter(IndexCluster::hasReplica).toList();
  }

  /** The one node without the rows of new buckets. */
  StartedServer storageNode() {
    return all().stream().filter(node -> !hasReplica(node)).findFirst().orElseThrow();
  }

  static boolean hasReplica(StartedServer node) {
    return Files.exists(node.data().resolve("index/objects"));
  }

  /** Makes these the index nodes, and waits until all nodes have their roles. */
  void choose(List<StartedServer> chosen) {
    var words =
        Stream.concat(Stream.of("index", "set", "--wait"), chosen.stream().map(IndexCluster::id));
    var said = run(nodes.first(), words.toArray(String[]::new));
    assertTrue(said.endsWith("exit 0"), said);
    awaitHealth();
  }

  /** Waits until every node finds the cluster healthy, with a layout for all of them. */
  ClusterStatus awaitHealth() {
    return all().stream()
        .map(node -> HealthPages.await(() -> status(node), this::isSettled, HEALTH_MAX))
        .toList()
        .getLast()
        .orElseThrow();
  }

  /** Empty while the node restarts for its role, or is too busy to answer. */
  private static Optional<ClusterStatus> status(StartedServer node) {
    try {
      return Optional.of(StatusPage.ask(node.endpoint()));
    } catch (StartException unanswered) {
      return Optional.empty();
    }
  }

  private boolean isSettled(Optional<ClusterStatus> answer) {
    return answer
        .filter(
            status ->
                status.healthy()
                    && status.nodes().size() == all().size()
                    && status.layout().behind().isEmpty()
                    && status.groups().stream().allMatch(one -> hasItsVoters(one, status)))
        .isPresent();
  }

  private static boolean hasItsVoters(NodeReport.Group group, ClusterStatus status) {
    var name = group.name();
    long nodes =
        name.equals(GroupDirectory.OBJECTS)
            ? group.voters().size() + group.listeners().size()
            : status.nodes().stream()
                .filter(node -> name.equals("region") || name.equals("zone/" + node.zone()))
                .count();
    return group.voters().size() == (nodes >= 5 ? 5 : Math.min(3, nodes));
  }

  /** The group of the index nodes, once the cluster is healthy. */
  NodeReport.Group objects() {
    return awaitHealth().groups().stream()
        .filter(group -> group.name().equals(GroupDirectory.OBJECTS))
        .findFirst()
        .orElseThrow();
  }

  /** Fails unless just these nodes have a replica, and a vote. */
  void assertIndexNodes(List<StartedServer> expected) {
    var ids = expected.stream().map(IndexCluster::id).sorted().toList();
    assertEquals(ids, objects().voters().stream().sorted().toList());
    assertEquals(ids, indexNodes().stream().map(IndexCluster::id).sorted().toList());
  }

  static String id(StartedServer node) {
    return DataFolder.openUnlocked(node.data()).nodeId();
  }

  /** Runs a command for the node's data folder; see {@link Coffer#run}. */
  static String run(StartedServer at, String... words) {
    return Coffer.run(
        Stream.concat(Stream.of(words), Stream.of("--data", at.data().toString()))
            .toArray(String[]::new));
  }

  @Override
  public void close() throws ExecutionException {
    nodes.close();
  }
}
