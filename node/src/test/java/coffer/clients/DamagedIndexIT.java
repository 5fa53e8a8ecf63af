package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** {@code coffer recover} on a standalone node whose index is damaged. */
@Tag("slow")
final class DamagedIndexIT {
  @TempDir private Path drive;

  @Test
  void onlyDriveLosesOnlyTheDamagedRows() throws Exception {
    try (var node = StartedServer.embedded()) {
      DamagedIndexBackupIT.fill(node);
      // The second stop drops these entries from the log.
      node.restart();
      node.stop();
      assertTrue(recover(node).contains("nothing to recover"));

      DamagedIndexBackupIT.damageRow(node.data());
      Files.delete(node.data().resolve("index/region/CURRENT"));
      var report = recover(node);
      assertTrue(report.contains("rows may be lost between object kept/row"), report);

      node.startAgain();
      int left = readAllAndWrite(node);
      assertTrue(left < 60 && left > 50, left + " objects are left");
      JoinedNodes.await(node, status -> status.healthy());
    }
  }

  @Test
  void intactMirrorIsPreferredToASalvage() throws Exception {
    try (var node = StartedServer.embedded("--drive=" + drive)) {
      DamagedIndexBackupIT.fill(node);
      JoinedNodes.await(node, status -> status.healthy());
      node.stop();
      DamagedIndexBackupIT.damageRow(node.data());

      var report = recover(node);
      assertTrue(report.contains("will start from " + drive), report);

      node.startAgain();
      assertEquals(60, readAllAndWrite(node));
    }
  }

  private static String recover(StartedServer node) {
    var output = Coffer.run("recover", "--data", node.data().toString(), "--yes");
    assertTrue(output.endsWith("exit 0"), output);
    return output;
  }

  private static int readAllAndWrite(StartedServer node) {
    try (var s3 = node.s3()) {
      s3.putObject(put -> put.bucket("kept").key("new"), RequestBody.fromString("new"));
      var listed = s3.listObjectsV2(list -> list.bucket("kept").prefix("row")).contents();
      listed.forEach(
          object -> assertEquals(object.key(), UserClients.read(s3, "kept", object.key())));
      return listed.size();
    }
  }
}
