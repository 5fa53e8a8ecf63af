package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A link to another file system stands in for a mount, which would need root. */
final class MissingDiskIT {
  @TempDir private Path folder;

  @Test
  void nodeInAProgramMakesNoNewStoreOnTheMountPoint() throws IOException {
    var point = folder.resolve("disk");
    var options =
        NodeOptions.parse(
            "--data=" + point.resolve("data"),
            "--host-folder=" + folder.resolve("host"),
            "--port=0");
    var disk = Files.createTempDirectory(Path.of("/dev/shm"), "coffer-disk");
    try {
      Files.createSymbolicLink(point, disk);
      start(options);
    } finally {
      Folders.delete(disk);
    }
    Files.delete(point);
    Files.createDirectory(point);

    var refusal = assertThrows(StartException.class, () -> start(options));

    assertTrue(
        String.valueOf(refusal.getMessage()).contains("delete that file"), refusal::toString);
    assertEquals(List.of(), Folders.list(point));
    assertNotEquals(0, refusal.getStackTrace().length, "the source launcher needs one");
  }

  @Test
  void nodeInAProgramKeepsItsClusterIdFile() throws IOException {
    var id = folder.resolve("id");
    var data = folder.resolve("data");
    var options =
        NodeOptions.parse(
            "--data=" + data,
            "--host-folder=" + folder.resolve("host"),
            "--cluster-id-file=" + id,
            "--port=0");
    start(options);
    Folders.delete(data);

    var refusal = assertThrows(StartException.class, () -> start(options));

    assertTrue(refusal.toString().contains(id + ": delete that file"), refusal::toString);
    Files.delete(id);
    start(options);
    assertEquals(DataFolder.clusterIdOf(data), Files.readString(id).strip());
  }

  private static void start(NodeOptions options) {
    Node.start(NodeConfiguration.of(options, Map.of()), Clock.systemUTC(), () -> {}).node().close();
  }
}
