package coffer.node.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.route.WireJson;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeFaultsTest {
  @TempDir private Path drive;

  private NodeFaults faults;

  @BeforeEach
  void create() {
    faults = new NodeFaults(drive.resolve("conditions"));
  }

  private void set(List<String> hung, List<String> full) throws IOException {
    var conditions =
        new NodeFaults.Conditions(0, false, Map.of(), hung, full, 0, false, List.of("webhook/a"));
    Files.write(drive.resolve("conditions"), WireJson.bytes(conditions));
    faults.follow();
  }

  @Test
  void fullDriveRefusesChunksAndLeavesTheIndexItsRoom() throws IOException {
    var disk = Files.getFileStore(drive);
    faults.beforeUse(drive.resolve("chunks"));
    set(List.of(), List.of(drive.toString()));
    assertEquals(0, faults.usableBytes(drive.resolve("chunks"), disk));
    assertTrue(faults.usableBytes(drive, disk) > 0);
  }

  @Test
  void hungDriveHoldsItsUsersUntilTheFaultEnds() throws IOException, InterruptedException {
    set(List.of(drive.resolve("d1").toString()), List.of());
    faults.beforeUse(drive.resolve("d10/chunks"));
    var user = Thread.ofPlatform().start(() -> faults.beforeUse(drive.resolve("d1/chunks")));
    assertFalse(user.join(Duration.ofMillis(200)));
    set(List.of(), List.of());
    assertTrue(user.join(Duration.ofSeconds(30)));
  }

  @Test
  void onlyTheNamedTargetIsCutOff() throws IOException {
    set(List.of(), List.of());
    faults.requireReachable("webhook/ab");
    assertThrows(ConnectException.class, () -> faults.requireReachable("webhook/a"));
  }
}
