package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;

/** A node of a coded cluster dies: it waits in maintenance, goes out, and is removed. */
@StartsCluster
@Timeout(400)
final class LayoutIT {
  private static final int[] SIZES = {40_000, 700_000, 3_000_000};
  private static final int OBJECTS = 6;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @Test
  void deadNodeIsRebuiltOnTheOthersAndRemoved() throws Exception {
    try (var cluster = StartedCluster.start(1, 4, "-Dcoffer.out.after.ms=2000");
        var s3 = cluster.s3(1, 1)) {
      var data = cluster.data(1, 1).toString();
      var dead = DataFolder.openUnlocked(cluster.data(1, 4)).nodeId();
      assertSays(
          StoredData.coffer("maintenance", "start", "--all", "--data", data), "all nodes until");
      var formed =
          cluster.await(
              1,
              1,
              status ->
                  status.healthy()
                      && layout(status).absent().isEmpty()
                      && layout(status).places(dead),
              PATIENCE);
      assertEquals("2+2", layout(formed).scopes().getFirst().code());
      s3.createBucket(b -> b.bucket("coded"));
      for (int number = 0; number < OBJECTS; number++) {
        var key = "" + number;
        s3.putObject(b -> b.bucket("coded").key(key), RequestBody.fromBytes(bytes(number)));
      }
      assertSays(
          StoredData.coffer("layout", "apply", "--code", "4+2", "--data", data),
          "only 4 drives",
          "exit 1");

      cluster.kill(1, 4);
      assertSays(
          StoredData.coffer("layout", "apply", "--code", "off", "--data", data),
          "3 copies",
          "to move: ",
          "applied",
          "exit 0");
      LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
      var waiting = cluster.status(1, 2);
      assertTrue(layout(waiting).places(dead), StatusPage.text(waiting));
      assertTrue(reports(waiting, "NODES_IN_MAINTENANCE"), StatusPage.text(waiting));

      assertSays(StoredData.coffer("maintenance", "end", "--all", "--data", data), "no node is in");
      var rebuilt =
          cluster.await(
              1,
              2,
              status ->
                  !layout(status).places(dead)
                      && status.underReplicated() == 0
                      && Long.valueOf(0).equals(status.blobs().lost()),
              PATIENCE);
      assertEquals(Map.of("NODES_DOWN", 1L), HealthPages.conditions(rebuilt));
      assertTrue(reports(rebuilt, "NODES_OUT"), StatusPage.text(rebuilt));
      assertEquals(Optional.of(1L), new HealthPages(cluster.url(1, 2)).metric("coffer_nodes_out"));

      assertSays(
          StoredData.coffer("decommission", "--node", dead, "--data", data), "has left", "exit 0");
      assertEquals(3, cluster.awaitHealthy(1, 1).nodes().size());
      for (int number = 0; number < OBJECTS; number++) {
        var key = "" + number;
        assertArrayEquals(
            bytes(number), s3.getObjectAsBytes(b -> b.bucket("coded").key(key)).asByteArray());
      }
    }
  }

  private static byte[] bytes(int number) {
    return Bytes.of(number, SIZES[number % SIZES.length]);
  }

  private static boolean reports(ClusterStatus status, String name) {
    return status.conditions().stream().anyMatch(condition -> condition.name().equals(name));
  }

  private static LayoutStatus layout(ClusterStatus status) {
    return Objects.requireNonNull(status.layout());
  }

  private static void assertSays(String output, String... words) {
    for (var word : words) {
      assertTrue(output.contains(word), word + " is not in:\n" + output);
    }
  }
}
