package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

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
