package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PythonScriptIT {
  @Test
  void scriptThatHangsIsKilledAndFailsWithItsOutput() throws Exception {
    var process = new ProcessBuilder("sh", "-c", "echo begun; exec sleep 600").start();
    while (process.getInputStream().available() < "begun".length()) {
      Thread.sleep(10);
    }
    var failure =
        assertThrows(AssertionError.class, () -> PythonScript.outputOf(process, Duration.ZERO));
    assertTrue(failure.getMessage().startsWith("timed out:\nbegun"), failure::getMessage);
    assertTrue(process.waitFor(Duration.ofMinutes(1)));
  }
}
