package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    var configuration = NodeConfiguration.of(options, Map.of());
    var disk = Files.createTempDirectory(Path.of("/dev/shm"), "coffer-disk");
    try {
      Files.createSymbolicLink(point, disk);
      Node.start(configuration, Clock.systemUTC(), () -> {}).node().close();
    } finally {
      Folders.delete(disk);
    }
    Files.delete(point);
    Files.createDirectory(point);

    var refusal =
        assertThrows(
            StartException.class, () -> Node.start(configuration, Clock.systemUTC(), () -> {}));

    assertTrue(
        String.valueOf(refusal.getMessage()).contains("delete that file"), refusal::toString);
    assertEquals(List.of(), Folders.list(point));
  }
}
