package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static coffer.clients.JoinedNodes.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A lone node's folder becomes a cluster's first one, then a zone of three, then three zones with
 * four nodes in the first, and then one of these leaves, while a client writes.
 */
@StartsCluster
@Timeout(600)
final class GrowthIT {
  private static final String BUCKET = DirectoryBuckets.name("growing");
  private static final int SIZE = 30_000;

  private static String decommission(Path data, String node, int code) {
    var said = Coffer.run("decommission", "--data", data.toString(), "--node", node);
    assertTrue(said.endsWith("exit " + code), said);
    return said;
  }

  private static Predicate<ClusterStatus> whole(int nodes, int regionVoters) {
    return status ->
        status.healthy()
            && status.nodes().size() == nodes
            && status.groups().stream()
                .filter(group -> group.name().equals("region"))
                .allMatch(group -> group.voters().size() == regionVoters);
  }

  private static void write(
      StartedServer node, ConcurrentSkipListSet<String> written, AtomicBoolean on) {
    try (var s3 = node.s3()) {
      for (int count = 0; on.get(); count++) {
        var key = "w%05d".formatted(count);
        s3.putObject(
            b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(Bytes.of(count % 7, SIZE)));
        written.add(key);
        // Enough to notice each gap; the nodes that start need the cores.
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
    } catch (RuntimeException failed) {
      System.out.println("growth: the writer failed at " + Instant.now() + ": " + failed);
      throw failed;
    }
  }

  private static void readAll(StartedServer node, ConcurrentSkipListSet<String> written) {
    var acknowledged = List.copyOf(written);
    try (var s3 = node.s3()) {
      var listed =
          s3.listObjectsV2Paginator(b -> b.bucket(BUCKET)).contents().stream()
              .map(S3Object::key)
              .sorted()
              .toList();
      assertTrue(listed.containsAll(acknowledged), "objects are missing");
      int step = Math.max(1, listed.size() / 60);
      for (int at = 0; at < listed.size(); at += step) {
        var key = listed.get(at);
        var expected = Bytes.of(Integer.parseInt(key.substring(1)) % 7, SIZE);
        assertArrayEquals(
            expected, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray());
      }
    }
  }

  @Test
  void standaloneNodeGrowsToThreeZones(@TempDir Path data) throws Exception {
    var alone = StartedServer.embeddedIn(data);
    try (var s3 = alone.s3()) {
      DirectoryBuckets.create(s3, "growing");
      s3.putObject(
          b -> b.bucket(BUCKET).key("w99999"), RequestBody.fromBytes(Bytes.of(99_999 % 7, SIZE)));
    } finally {
      alone.stop();
    }

    try (var cluster = new JoinedNodes(data)) {
      var written = new ConcurrentSkipListSet<>(List.of("w99999"));
      var on = new AtomicBoolean(true);
      // Not in the common pool, which the nodes use too.
      var writer =
          CompletableFuture.runAsync(
              () -> write(cluster.first(), written, on), Thread.ofPlatform()::start);
      try {
        grow(cluster, written);
      } finally {
        on.set(false);
        writer.get(60, TimeUnit.SECONDS);
      }
      System.out.println("growth: " + written.size() + " objects written meanwhile");
      cluster.all().forEach(node -> readAll(node, written));
    }
  }

  private static void grow(JoinedNodes cluster, ConcurrentSkipListSet<String> written)
      throws Exception {
    var zone = cluster.join(ZONE, ZONE);
    await(cluster.first(), whole(3, 3));
    readAll(zone.getFirst(), written);

    var others = cluster.join(ZONE, "zone2-az1", "zone3-az1");
    await(cluster.first(), whole(6, 3));
    readAll(others.getLast(), written);

    sessions(cluster, List.of(cluster.first(), zone.getFirst(), zone.getLast(), others.getLast()));

    removeNode(cluster, others.getFirst(), written);
  }

  /** The last of the nodes is in another zone than the bucket. */
  private static void sessions(JoinedNodes cluster, List<StartedServer> nodes) throws Exception {
    try (var s3 = cluster.first().s3()) {
      var steps = new SessionSteps(nodes, DirectoryBuckets.create(s3, "sessions"));
      steps.listAtAll();
      steps.endAtAll();
      steps.endWithoutTheLast();
    }
    await(cluster.first(), whole(6, 3));
  }

  private static void removeNode(
      JoinedNodes cluster, StartedServer leaving, ConcurrentSkipListSet<String> written)
      throws Exception {
    var first = cluster.first();
    var data = first.data();
    var wrong = decommission(data, "0".repeat(32), 1);
    assertTrue(wrong.contains("there is no node 0000"), wrong);
    var url = leaving.endpoint().toString();
    var id =
        StatusPage.ask(first.endpoint()).nodes().stream()
            .filter(node -> node.url().equals(url))
            .findFirst()
            .orElseThrow()
            .id();
    decommission(data, id, 0);
    cluster.remove(leaving);
    await(first, whole(5, 3));
    readAll(first, written);
    decommission(data, id, 1);
  }
}
