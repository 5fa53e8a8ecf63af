package coffer.node.cluster.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalClusterTest {
  @Test
  void nodeThatIgnoresTheStopIsKilledAndNamed(@TempDir Path folder) throws Exception {
    var java =
        Files.copy(
            Path.of("/bin/bash"), folder.resolve("java"), StandardCopyOption.COPY_ATTRIBUTES);
    var node = new ProcessBuilder(java.toString(), "-c", "trap '' TERM; echo ready; read").start();
    try {
      assertEquals("ready", node.inputReader().readLine());
      var zone = Files.createDirectory(folder.resolve("zone1-az1"));
      Files.writeString(zone.resolve("node2.pid"), Long.toString(node.pid()));
      var cluster = LocalCluster.in(folder, new LocalLayout(1, 3, 1, 9000));
      assertEquals(List.of(zone.resolve("node2.log")), cluster.down(Duration.ofMillis(100)));
      assertFalse(node.toHandle().isAlive());
    } finally {
      node.destroyForcibly();
    }
  }
}
