package coffer.node.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WriteTrialTest {
  @TempDir Path folder;

  @Test
  void directWritesAreChosenUnlessMuchSlower() {
    long[] cached = {900, 100, 110};
    assertEquals(WriteMode.DIRECT, WriteTrial.choose(cached, new long[] {50, 60, 70}));
    assertEquals(WriteMode.DIRECT, WriteTrial.choose(cached, new long[] {800, 700, 140}));
    assertEquals(WriteMode.CACHED, WriteTrial.choose(cached, new long[] {170, 180, 190}));
  }

  @Test
  void knownResultIsKept() throws IOException {
    for (var mode : WriteMode.values()) {
      Files.writeString(folder.resolve("write-mode"), mode.name().toLowerCase(Locale.ROOT) + "\n");
      assertEquals(mode, WriteTrial.of(folder));
    }
  }

  @Test
  void trialLeavesOnlyItsResult() throws IOException {
    WriteTrial.of(folder);
    try (var left = Files.list(folder)) {
      assertEquals(0, left.filter(file -> !file.endsWith("write-mode")).count());
    }
  }
}
