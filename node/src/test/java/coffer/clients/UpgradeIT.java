package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.StartException;
import coffer.node.folder.part.Part;
import coffer.node.runtime.Folders;
import coffer.store.event.Bound;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data folders of earlier releases, which open with everything that is in them. */
final class UpgradeIT {
  @ParameterizedTest
  @ValueSource(strings = {"7904da4", "3bcc319"})
  void dataOfEarlierReleaseIsReadable(String release, @TempDir Path folder) throws Exception {
    var data = StoredData.unpack(release, folder);
    var before = filesWithKeyRows(data);
    try (var server = StartedServer.embeddedIn(data)) {
      StoredData.assertHeldBy(release, server);
      for (var part : Part.values()) {
        assertTrue(Files.exists(part.in(server.data()).resolve("part")), part.name());
      }
      JoinedNodes.await(server, status -> status.conversion().done());
      server.stop();
      assertFalse(before.isEmpty());
      assertEquals(List.of(), filesWithKeyRows(data));
      server.startAgain();
      StoredData.assertHeldBy(release, server);
    }
  }

  /** The files in which rows of the key ring can be read. */
  private static List<Path> filesWithKeyRows(Path folder) throws IOException {
    var found = new ArrayList<Path>();
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("\"createdMillis\"")) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @Test
  void startThatFailsOnItsPortLeavesTheFolderToItsRelease(@TempDir Path folder) throws Exception {
    var data = StoredData.unpack("3bcc319", folder);
    var identity = Files.readString(data.resolve("identity"));
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var options = List.of("--data", data.toString(), "--port", "" + taken.getLocalPort());
      var refused =
          assertThrows(
              StartException.class, () -> new EmbeddedNode(options, Map.of(), Clock.systemUTC()));
      assertTrue(
          String.valueOf(refused.getMessage()).contains("cannot listen"), refused.getMessage());
    }
    assertEquals(identity, Files.readString(data.resolve("identity")));
  }

  @Test
  void storeOfTheFirstReleaseBlocksPublicAccessInNewBuckets(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.embeddedIn(StoredData.unpack("7904da4", folder));
        var s3 = server.s3()) {
      s3.createBucket(create -> create.bucket("after-the-upgrade"));
      var block =
          new RawClient(server.endpoint())
              .signed(
                  StartedServer.ACCESS_KEY,
                  StartedServer.SECRET,
                  "s3",
                  "GET",
                  "/after-the-upgrade?publicAccessBlock",
                  Map.of(),
                  new byte[0]);
      assertEquals(200, block.statusCode(), block.body());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"d4fd2f4", "0.4.0", "0.5.0"})
  void codedObjectsQueueAndQuotaOnSixDrivesAreKept(String release, @TempDir Path folder)
      throws Exception {
    try (var server = StoredData.startWithDrives(StoredData.unpack(release, folder))) {
      StoredData.assertHeldBy(release, server);
      new HealthPages(server.endpoint()).await(UpgradeIT::isHealthyButForItsAge);
      JoinedNodes.await(server, status -> status.conversion().done());
      server.stop();
      assertEquals(List.of(), filesWithKeyRows(folder));
      server.startAgain();
      StoredData.assertHeldBy(release, server);
    }
  }

  /** The saved queue never drops a message, so it counts as full four days after it was saved. */
  private static boolean isHealthyButForItsAge(ClusterStatus status) {
    boolean aged =
        status.backlogs().stream()
            .anyMatch(queue -> queue.oldestSeconds() >= Bound.USUAL.seconds());
    return HealthPages.conditions(status).equals(aged ? Map.of("BACKLOG_FULL", 1L) : Map.of());
  }

  /** They are lost before the first start, so that release wrote the mirror and the parity. */
  @ParameterizedTest
  @ValueSource(strings = {"d4fd2f4", "0.4.0", "0.5.0"})
  void fourOfSixDrivesHaveEverything(String release, @TempDir Path folder) throws Exception {
    var data = StoredData.unpack(release, folder);
    Folders.delete(data);
    Folders.delete(folder.resolve("drive4"));
    try (var server = StoredData.startWithDrives(data)) {
      StoredData.assertHeldBy(release, server);
      assertTrue(server.metric("coffer_decoded_reads_total") >= 2);
    }
  }

  @Test
  void storedPoliciesAndGrantsMeanTheUsersOfTheUpgrade(@TempDir Path folder) throws Exception {
    try (var server = StartedServer.embeddedIn(StoredData.unpack("principals-3bcc319", folder))) {
      new PythonScript("bound_principals.py", Map.of(), List.of("judge"))
          .run(server, server.endpoint("127.0.0.1"));
    }
  }
}
