package coffer.clients;

import static coffer.clients.IndexCluster.id;
import static coffer.clients.IndexCluster.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.NodeStatus;
import coffer.node.peer.placement.GroupDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * A cluster with index nodes. Each test has buckets of its own, and leaves the cluster healthy,
 * though perhaps with the role on other nodes.
 */
@StartsCluster
@Timeout(400)
final class IndexNodesIT {
  /** In the index, as copies, and as shards. */
  private static final List<Integer> SIZES = List.of(100, 40_000, 3_000_000);

  private static IndexCluster cluster;

  @BeforeAll
  @Timeout(400)
  static void start(@TempDir Path folder) throws Exception {
    cluster = IndexCluster.start(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aNodeWithoutTheIndexServesNewBuckets() {
    var storage = cluster.storageNode();
    assertEquals(ids(cluster.indexNodes()), Set.copyOf(objects(cluster.awaitHealth()).voters()));
    create(storage, "served");
    long before = objects(cluster.awaitHealth()).applied();
    write(storage, "served");
    assertTrue(objects(cluster.awaitHealth()).applied() >= before + SIZES.size());
    cluster.all().forEach(node -> read(node, "served"));

    var holder = id(cluster.indexNodes().getFirst());
    var refusal = run(storage, "decommission", "--node", holder);
    assertTrue(refusal.contains("is an index node") && refusal.endsWith("exit 1"), refusal);
    var kept = run(storage, "index", "cancel");
    assertTrue(kept.contains("cannot be undone") && kept.endsWith("exit 1"), kept);
  }

  private static NodeStatus.Group objects(ClusterStatus status) {
    return status.groups().stream()
        .filter(group -> group.name().equals(GroupDirectory.OBJECTS))
        .findFirst()
        .orElseThrow();
  }

  private static Set<String> ids(List<StartedServer> nodes) {
    return nodes.stream().map(IndexCluster::id).collect(Collectors.toSet());
  }

  private static void create(StartedServer node, String bucket) {
    try (var s3 = node.s3()) {
      s3.createBucket(b -> b.bucket(bucket));
    }
  }

  private static void write(StartedServer node, String bucket) {
    try (var s3 = node.s3()) {
      for (int size : SIZES) {
        s3.putObject(
            b -> b.bucket(bucket).key("k" + size), RequestBody.fromBytes(Bytes.of(1, size)));
      }
    }
  }

  private static void read(StartedServer node, String bucket) {
    try (var s3 = node.s3()) {
      for (int size : SIZES) {
        assertArrayEquals(
            Bytes.of(1, size),
            s3.getObjectAsBytes(b -> b.bucket(bucket).key("k" + size)).asByteArray());
      }
    }
  }
}
