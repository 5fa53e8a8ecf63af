package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeProcessTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "cannot reach the node at z1n1.internal:9100 to join: timed out, true",
    "the node at z1n1.internal:9100 does not know the join token, false"
  })
  void tellsWhoEndedWithoutContact(String complaint, boolean without) throws Exception {
    var command = List.of("sh", "-c", "echo \"coffer: $0\"; exit 1", complaint);
    var process = NodeProcess.launch(command, Map.of(), folder.resolve("z2n1.log"));
    var failed = assertThrows(IOException.class, () -> process.awaitReady(Duration.ofSeconds(30)));
    assertTrue(failed.toString().contains(complaint), failed::toString);
    assertEquals(without, process.endedWithoutContact());
  }

  @Test
  void processThatIgnoresSigtermIsKilledAndReported() throws Exception {
    var command = List.of("sh", "-c", "trap '' TERM; echo 'coffer ready here'; exec sleep 120");
    var process = NodeProcess.launch(command, Map.of(), folder.resolve("z1n1.log"));
    process.awaitReady(Duration.ofSeconds(30));
    assertFalse(process.terminate(Duration.ofMillis(50)));
    assertTrue(process.awaitExit(Duration.ofSeconds(30)).isPresent());
  }
}
