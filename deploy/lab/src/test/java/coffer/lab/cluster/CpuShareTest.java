package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class CpuShareTest {
  private Process process;

  @BeforeEach
  void start() throws IOException {
    process = new ProcessBuilder("sleep", "60").start();
  }

  @AfterEach
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  private boolean isStopped() throws IOException {
    return Files.readString(Path.of("/proc/" + process.pid() + "/stat")).contains(") T ");
  }

  private void awaitStopped(boolean stopped) throws Exception {
    while (isStopped() != stopped) {
      Thread.sleep(2);
    }
  }

  @Test
  void stopsAndResumesUntilItIsClosed() throws Exception {
    try (var share = new CpuShare(process.pid(), 30, Duration.ofMinutes(1))) {
      awaitStopped(true);
      awaitStopped(false);
      awaitStopped(true);
      assertTrue(share.holds());
    }
    assertFalse(isStopped());
  }

  @Test
  void endsByItself() throws Exception {
    try (var share = new CpuShare(process.pid(), 1, Duration.ofSeconds(1))) {
      while (share.holds()) {
        Thread.sleep(20);
      }
      assertFalse(isStopped());
    }
  }

  @Test
  void refusesAShareOfNothing() {
    assertThrows(
        IllegalArgumentException.class, () -> new CpuShare(process.pid(), 0, Duration.ZERO));
  }
}
