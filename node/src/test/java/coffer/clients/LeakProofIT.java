package coffer.clients;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link LeakProof} on a standalone node with mirrors. {@link ClusterRotationIT} has three
 * nodes.
 */
@Tag("slow")
@Timeout(400)
final class LeakProofIT {
  @Test
  void leakedAndDeletedKeysOpenNothing(@TempDir Path drives, @TempDir Path backup)
      throws Exception {
    var clock = new ShiftedClock();
    var second = Files.createDirectory(drives.resolve("2"));
    var third = Files.createDirectory(drives.resolve("3"));
    try (var node = StartedServer.embeddedWith(clock, "--drive=" + second, "--drive=" + third);
        var proof = new LeakProof(node, List.of(node.data(), drives), backup)) {
      node.stop();
      new RotatedFolder(node.data()).rotate(Optional.empty());
      node.startAgain();

      proof.rekeyClosesTheLeak();
      proof.deletionErasesTheKey(clock);
    }
  }
}
