package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static coffer.clients.JoinedNodes.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.LayoutStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** A node of a coded cluster dies: it waits in maintenance, goes out, and is removed. */
@StartsCluster
@Timeout(400)
final class LayoutIT {
  private static final int[] SIZES = {40_000, 700_000, 3_000_000};
  private static final int OBJECTS = 6;
  private static final Duration OUT_AFTER = Duration.ofSeconds(5);

  @Test
  void deadNodeIsRebuiltOnTheOthersAndRemoved(@TempDir Path folder) throws Exception {
    var config =
        Files.writeString(
            folder.resolve("coffer.conf"), "repair.out-after = " + OUT_AFTER.toSeconds() + "s");
    try (var cluster = new JoinedNodes(folder.resolve("data"), "--config=" + config);
        var s3 = cluster.first().s3()) {
      var first = cluster.first();
      var second = cluster.join(ZONE, ZONE).getFirst();
      var dying = cluster.joinProcess();
      var data = first.data().toString();
      var dead = DataFolder.openUnlocked(dying.data()).nodeId();
      assertSays(Coffer.launch("maintenance", "start", "--all", "--data", data), "all nodes until");
      var formed =
          await(
              first,
              status ->
                  status.healthy()
                      && layout(status).absent().isEmpty()
                      && layout(status).places(dead));
      assertEquals("2+2", layout(formed).scopes().getFirst().code());
      s3.createBucket(b -> b.bucket("coded"));
      for (int number = 0; number < OBJECTS; number++) {
        var key = "" + number;
        s3.putObject(b -> b.bucket("coded").key(key), RequestBody.fromBytes(bytes(number)));
      }
      assertSays(
          Coffer.launch("layout", "apply", "--code", "4+2", "--data", data),
          "only 4 drives",
          "exit 1");

      dying.kill();
      assertSays(
          Coffer.run("layout", "apply", "--code", "off", "--data", data),
          "3 copies",
          "to move: ",
          "applied",
          "exit 0");
      Thread.sleep(OUT_AFTER.plusSeconds(4));
      var waiting = StatusPage.ask(second.endpoint());
      assertTrue(layout(waiting).places(dead), StatusPage.text(waiting));
      assertTrue(reports(waiting, "NODES_IN_MAINTENANCE"), StatusPage.text(waiting));

      assertSays(Coffer.run("maintenance", "end", "--all", "--data", data), "no node is in");
      var rebuilt =
          await(
              second,
              status ->
                  !layout(status).places(dead)
                      && status.underReplicated() == 0
                      && Long.valueOf(0).equals(status.blobs().lost()));
      assertEquals(Map.of("NODES_DOWN", 1L), HealthPages.conditions(rebuilt));
      assertTrue(reports(rebuilt, "NODES_OUT"), StatusPage.text(rebuilt));
      assertEquals(Optional.of(1L), new HealthPages(second.endpoint()).metric("coffer_nodes_out"));

      assertSays(Coffer.run("decommission", "--node", dead, "--data", data), "has left", "exit 0");
      assertEquals(3, await(first, ClusterStatus::healthy).nodes().size());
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
