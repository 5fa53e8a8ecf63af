package coffer.lab.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A cluster under test, started by the rig or external. */
public interface ClusterUnderTest extends AutoCloseable {
  /** Returns the S3 endpoint of each node, {@code http://host:port}, always in the same order. */
  List<URI> endpoints();

  /** Returns the endpoints of a zone's nodes; empty if unknown. */
  default List<URI> endpointsIn(String zone) {
    return List.of();
  }

  /** Returns the credentials of the root user. */
  Credentials credentials();

  /**
   * Returns the names of the zones for directory buckets, for example {@code zone1-az1}; at least
   * one.
   */
  List<String> zones();

  /** Returns the data and log folders of all nodes, which must never contain plaintext. */
  List<Path> dataFolders();

  /** Describes the topology for the verdict, for example {@code 3 zones x 3 nodes}. */
  String topology();

  /**
   * Waits until every node serves and no replicas are missing.
   *
   * @return false after a timeout
   */
  boolean awaitHealed(Duration atMost) throws InterruptedException;

  /**
   * Waits until each node has completed a scrub that began after this call, and so found all
   * damage.
   *
   * @return false after a timeout; true if it cannot be determined
   */
  default boolean awaitScrubbed(Duration atMost) throws InterruptedException {
    return true;
  }

  /** Returns the differences between replicas after healing; empty if they cannot be compared. */
  default Optional<List<String>> replicaDifferences() throws InterruptedException {
    return Optional.empty();
  }

  /** Returns a line for each time that a node without a fault did not stop, and was killed. */
  default List<String> hungStops() {
    return List.of();
  }

  /** Returns lines in which nodes have logged a violated invariant; empty without their logs. */
  default Optional<List<String>> violations() throws IOException {
    return Optional.empty();
  }

  @Override
  void close();

  /** An access key and its secret. */
  record Credentials(String accessKey, String secretKey) {
    @Override
    public String toString() {
      return accessKey;
    }
  }
}
