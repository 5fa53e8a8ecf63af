package coffer.node.cluster.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.leniency.Strictness;
import coffer.node.config.StartException;
import coffer.node.start.ClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

  @ParameterizedTest
  @EnumSource(Strictness.class)
  void runningNodeIsNotLeftInTheOtherMode(Strictness wanted, @TempDir Path folder)
      throws IOException {
    var zone = Files.createDirectory(folder.resolve("zone1-az1"));
    Files.writeString(zone.resolve("node1.pid"), Long.toString(ProcessHandle.current().pid()));
    Files.writeString(
        zone.resolve("node1.log"), wanted == Strictness.STRICT ? "" : LocalCluster.STRICT_LINE);
    var cluster = LocalCluster.in(folder, new LocalLayout(1, 1, 1, 9000));
    var commands = new ClusterFolder(Map.of(), Clock.systemUTC());
    var refused = assertThrows(StartException.class, () -> cluster.up(commands, wanted, _ -> {}));
    assertEquals("run coffer cluster down before you add or drop --strict", refused.getMessage());
  }
}
