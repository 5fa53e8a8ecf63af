package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.admin.AdminClient;
import coffer.node.admin.storage.DecommissionRoutes;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Nodes join with mistakes in their settings and zones, and return after a recovery. */
@StartsCluster
@Timeout(400)
final class LaterDaysIT {
  private static final String OTHER_ZONE = "zone2-az1";
  private static final byte[] CONTENT = Bytes.of(1, 2_000_000);

  @TempDir private Path top;

  @Test
  void settingsAreComparedAndAZoneIsRemoved() throws Exception {
    try (var cluster = new JoinedNodes(top.resolve("first"))) {
      var first = cluster.first();
      write(first);
      var data = top.resolve("second");
      var refused =
          assertThrows(
              StartException.class,
              () -> cluster.joinIn(data, OTHER_ZONE, config("region = eu-west-1")));
      assertSays(refused.getMessage(), "region eu-west-1, but the cluster has us-east-1");
      assertEquals(1, StatusPage.ask(first.endpoint()).nodes().size());

      var second = cluster.joinIn(data, OTHER_ZONE, config("region-aliases = [auto]"));
      assertSays(StatusPage.text(awaitHealthy(second, 2)), "differ in region-aliases (on");

      try (var s3 = second.s3();
          var admin = AdminClient.ofFolder(data)) {
        var subject = new DecommissionRoutes.Subject(id(first));
        admin.call(DecommissionRoutes.START, subject);
        var closed = assertThrows(S3Exception.class, () -> DirectoryBuckets.create(s3, "late"));
        assertSays(closed.getMessage(), "The zone is being removed");
        admin.call(DecommissionRoutes.CANCEL, subject);

        var bucket = DirectoryBuckets.create(s3, "late");
        assertSays(run(second, "decommission --node " + id(first)), "has its directory buckets");
        s3.deleteBucket(b -> b.bucket(bucket));
      }
      assertSays(run(second, "decommission --node " + id(first)), "exit 0");
      cluster.remove(first);
      awaitHealthy(second, 1);
      assertArrayEquals(CONTENT, read(second));
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void oldFolderGivesBackLostObjectsAndADeadZoneIsRemoved() throws Exception {
    try (var cluster = new JoinedNodes(top.resolve("first"))) {
      var first = cluster.first();
      awaitHealthy(first, 1);
      var lost = cluster.join(JoinedNodes.ZONE, JoinedNodes.ZONE);
      awaitHealthy(first, 3);
      assertSays(run(first, "layout apply --code 2+1"), "exit 0");
      awaitHealthy(first, 3);
      write(first);
      JoinedNodes.stop(lost);
      assertSays(run(first, "recover --wait 1s --yes"), "exit 0");
      assertThrows(S3Exception.class, () -> read(first));

      var data = Files.createDirectory(top.resolve("heir"));
      Files.move(lost.getFirst().data().resolve("chunks"), data.resolve("chunks"));
      var heir = cluster.joinIn(data, JoinedNodes.ZONE);
      JoinedNodes.await(first, status -> status.groups().getFirst().voters().size() == 2);
      assertArrayEquals(CONTENT, read(first));
      // Without this command, the layout would wait ten minutes for the third node's successor.
      assertSays(run(first, "layout apply --code auto"), "exit 0");
      awaitHealthy(first, 2);
      heir.restart();

      var mistyped = cluster.join(OTHER_ZONE).getFirst();
      awaitHealthy(first, 3);
      var command = "decommission --node " + id(mistyped);
      cluster.remove(mistyped);
      assertSays(run(first, command), "give up any that it has with --accept-loss");
      assertSays(run(first, command + " --accept-loss"), "exit 0");
      awaitHealthy(first, 2);
      assertArrayEquals(CONTENT, read(heir));
    }
  }

  private String config(String text) throws IOException {
    return "--config=" + Files.writeString(top.resolve("coffer.conf"), text);
  }

  private static ClusterStatus awaitHealthy(StartedServer node, int nodes) {
    return JoinedNodes.await(
        node,
        status ->
            status.healthy()
                && status.nodes().size() == nodes
                && status.groups().getFirst().voters().size() == nodes);
  }

  private static void write(StartedServer node) {
    try (var s3 = node.s3()) {
      s3.createBucket(b -> b.bucket("kept"));
      s3.putObject(b -> b.bucket("kept").key("large"), RequestBody.fromBytes(CONTENT));
    }
  }

  private static byte[] read(StartedServer node) {
    try (var s3 = node.s3()) {
      return s3.getObjectAsBytes(b -> b.bucket("kept").key("large")).asByteArray();
    }
  }

  private static String id(StartedServer node) {
    return DataFolder.openUnlocked(node.data()).nodeId();
  }

  private static String run(StartedServer at, String command) {
    var words = Stream.concat(Stream.of(command.split(" ")), Stream.of("--data=" + at.data()));
    return Coffer.run(words.toArray(String[]::new));
  }

  private static void assertSays(String output, String expected) {
    assertTrue(output.contains(expected), output);
  }
}
