package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.node.peer.placement.GroupDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The form in which a test of one server gets the storage node of a new cluster instead, beside
 * three index nodes. {@code deploy/bin/check-index-nodes} runs the tests of S3 in this form.
 */
final class StorageNodeForm {
  static final String PROPERTY = "coffer.storage-node";

  private static final Duration START_MAX = Duration.ofMinutes(3);

  private StorageNodeForm() {}

  /** Whether a server with these options is replaced. A node of a test's own cluster is not. */
  static boolean replaces(String... options) {
    return Boolean.getBoolean(PROPERTY)
        && Arrays.stream(options).noneMatch(option -> option.startsWith("--cluster-host"));
  }

  /**
   * Returns the storage node, once the others take its buckets. They end with it.
   *
   * @param options of all four nodes
   */
  static StartedServer start(Path data, InstantSource clock, String... options) throws Exception {
    var nodes = new JoinedNodes(data, clock, options);
    try {
      var storage = nodes.first();
      var others = nodes.join(ZONE, ZONE, ZONE);
      await(storage, status -> isComplete(status) && canChoose(status));
      var words =
          Stream.concat(Stream.of("index", "set", "--wait"), others.stream().map(IndexCluster::id));
      var said = IndexCluster.run(storage, words.toArray(String[]::new));
      assertTrue(said.endsWith("exit 0"), said);
      awaitIndexNodes(storage);
      assertFalse(IndexCluster.hasReplica(storage));
      storage.closeWith(others);
      return storage;
    } catch (Exception | AssertionError failed) {
      nodes.close();
      throw failed;
    }
  }

  static void awaitIndexNodes(StartedServer storage) {
    await(
        storage,
        status ->
            isComplete(status)
                && status.groups().stream()
                    .anyMatch(group -> group.name().equals(GroupDirectory.OBJECTS)));
  }

  /** Four new nodes in one JVM may be too busy to answer in time, and are then asked again. */
  private static void await(StartedServer node, Predicate<ClusterStatus> wished) {
    HealthPages.await(() -> status(node), seen -> seen.filter(wished).isPresent(), START_MAX);
  }

  private static Optional<ClusterStatus> status(StartedServer node) {
    try {
      return Optional.of(StatusPage.ask(node.endpoint()));
    } catch (StartException silent) {
      return Optional.empty();
    }
  }

  private static boolean canChoose(ClusterStatus status) {
    var level = status.featureLevel();
    return level != null && level.cluster() == level.release();
  }

  private static boolean isComplete(ClusterStatus status) {
    return status.healthy() && status.nodes().size() == 4;
  }
}
