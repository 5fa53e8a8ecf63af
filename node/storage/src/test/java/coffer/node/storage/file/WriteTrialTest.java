package coffer.node.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WriteTrialTest {
  @TempDir Path folder;

  @Test
  void directWritesAreChosenUnlessMuchSlower() {
    assertEquals(Optional.of(WriteMode.DIRECT), WriteTrial.choose(Collections.nCopies(4, 1.4)));
    assertEquals(Optional.of(WriteMode.CACHED), WriteTrial.choose(Collections.nCopies(8, 1.7)));
  }

  @Test
  void disturbedPairsDoNotDecide() {
    var sixDrivesOnOneDisk = List.of(4.5, 1.6, 2.7, 2.0, 1.7, 3.0, 3.4, 0.7, 0.8, 0.6, 0.4);
    assertEquals(Optional.empty(), WriteTrial.choose(sixDrivesOnOneDisk.subList(0, 7)));
    assertEquals(Optional.of(WriteMode.DIRECT), WriteTrial.choose(sixDrivesOnOneDisk));
    var slowDisk = List.of(0.3, 2.0, 2.1, 1.2, 1.9, 2.0, 2.2, 1.9, 2.0, 2.0);
    assertEquals(Optional.of(WriteMode.CACHED), WriteTrial.choose(slowDisk));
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
