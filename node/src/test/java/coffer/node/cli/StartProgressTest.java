package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class StartProgressTest {
  @Test
  void workIsReportedButWaitingIsNot() {
    var bytes = new AtomicLong(StartProgress.WORK_BYTES_MIN);
    var reports = new AtomicInteger();
    try (var progress = new StartProgress(bytes::get, reports::incrementAndGet)) {
      progress.look();
      assertEquals(1, reports.get());
      for (int interval = 0; interval < 100; interval++) {
        bytes.addAndGet(StartProgress.WORK_BYTES_MIN / 10);
        progress.look();
      }
      assertEquals(1, reports.get());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void readsAndWritesAreCounted(@TempDir Path folder) throws IOException {
    long before = StartProgress.bytesOfThisProcess();
    Files.readAllBytes(Files.write(folder.resolve("table"), new byte[1 << 20]));
    assertTrue(StartProgress.bytesOfThisProcess() - before >= 2 << 20);
  }
}
