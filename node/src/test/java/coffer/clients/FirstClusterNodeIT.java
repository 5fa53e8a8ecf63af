package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketAlreadyOwnedByYouException;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A standalone node that is to become the first node of a cluster. */
final class FirstClusterNodeIT {
  private static final String FOREIGN = DirectoryBuckets.name("logs");

  @Test
  void bucketOfAnotherZoneIsNotLeftOutOfReach(@TempDir Path folder) throws Exception {
    var data = folder.resolve("restored");
    restoreIntoAnotherZone(folder, data);
    String[] init = {"init", "--data=" + data, "--cluster-host=127.0.0.1"};
    var said = Coffer.run(init);
    assertTrue(said.contains(FOREIGN) && said.endsWith("exit 1"), said);
    var refusal =
        assertThrows(
            StartException.class,
            () -> StartedServer.embeddedIn(data, "--cluster-host=127.0.0.1").close());
    assertTrue(refusal.getMessage().contains(FOREIGN), refusal.getMessage());

    try (var server = StartedServer.embeddedIn(data)) {
      try (var s3 = server.s3()) {
        assertEquals("kept", UserClients.read(s3, FOREIGN, "k"));
        s3.deleteObject(delete -> delete.bucket(FOREIGN).key("k"));
        s3.deleteBucket(delete -> delete.bucket(FOREIGN));
      }
      server.stop();
      said = Coffer.run(init);
      assertTrue(said.endsWith("exit 0"), said);
    }
  }

  @Test
  void zoneOfOneNodeTakesNoNewDirectoryBucketButKeepsThoseThatItHas(@TempDir Path folder)
      throws Exception {
    var old = DirectoryBuckets.name("old");
    var data = folder.resolve("data");
    var byDefault =
        Map.of("COFFER_SINGLE_NODE_ZONES", "", "COFFER_SIMULATED_ZONES", "", "COFFER_BUCKETS", old);
    // Closing it would delete the folder.
    StartedServer.embeddedIn(data, byDefault).stop();
    var declared =
        "buckets = [{ name = %s, encryption.algorithm = AES256 }, %s]"
            .formatted(old, DirectoryBuckets.name("declared"));
    var config = Files.writeString(folder.resolve("coffer.conf"), declared);
    try (var node =
            StartedServer.embeddedIn(
                data,
                byDefault,
                "--config=" + config,
                "--cluster-host=127.0.0.1",
                "--cluster-port=" + FreePorts.inARow(3));
        var s3 = node.s3()) {
      var folderDrive = StatusPage.ask(node.endpoint()).nodes().getFirst().drives().getFirst();
      assertNotNull(folderDrive.machine(), "without simulated zones, nodes compare their machines");
      var refusal = assertThrows(S3Exception.class, () -> DirectoryBuckets.create(s3, "new"));
      assertEquals("InvalidRequest", refusal.awsErrorDetails().errorCode());
      assertTrue(refusal.getMessage().contains("single-node-zones = true"), refusal.getMessage());
      assertThrows(
          BucketAlreadyOwnedByYouException.class, () -> DirectoryBuckets.create(s3, "old"));
      s3.putObject(put -> put.bucket(old).key("k"), RequestBody.fromString("kept"));
      s3.deleteBucketPolicy(delete -> delete.bucket(old));
      s3.createBucket(create -> create.bucket("general"));
      assertThrows(
          NoSuchBucketException.class,
          () -> s3.getBucketEncryption(get -> get.bucket(DirectoryBuckets.name("declared"))));
    }
  }

  private static void restoreIntoAnotherZone(Path folder, Path data) throws Exception {
    var backup = folder.resolve("backup");
    try (var server = StartedServer.embeddedIn(folder.resolve("original"));
        var s3 = server.s3()) {
      DirectoryBuckets.create(s3, "logs");
      s3.putObject(put -> put.bucket(FOREIGN).key("k"), RequestBody.fromString("kept"));
      var saved = Coffer.run("backup", "--to=" + backup, "--data=" + server.data());
      assertTrue(saved.endsWith("exit 0"), saved);
      var restored =
          Coffer.run(
              "restore",
              "--from=" + backup,
              "--data=" + data,
              "--zone=zone2-az1",
              "--root-key=" + server.data().resolve("root-key"));
      assertTrue(restored.endsWith("exit 0"), restored);
    }
  }
}
