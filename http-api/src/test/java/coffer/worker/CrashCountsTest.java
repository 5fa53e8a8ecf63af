package coffer.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CrashCountsTest {
  @TempDir Path root;
  private Path folder;
  private Duration lead = Duration.ZERO;

  @BeforeEach
  void name() {
    folder = root.resolve("crashes");
  }

  private CrashCounts start() {
    return new CrashCounts(folder, Clock.offset(Clock.systemUTC(), lead));
  }

  /** Ends processes within a step. Each successor gets the files as they were at that moment. */
  private void end(int times, Consumer<CrashCounts> last) {
    for (int time = 0; time < times; time++) {
      var counts = start();
      folder =
          counts.step(
              "work",
              "the work",
              () -> {
                last.accept(counts);
                return copy();
              });
    }
  }

  private Path copy() {
    try (var files = Files.list(folder)) {
      var copy = Files.createTempDirectory(root, "crashes");
      for (var file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
      return copy;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void crash(int times) {
    end(times, _ -> {});
  }

  private boolean runs(String work) {
    try {
      return start().step(work, "the work", () -> true);
    } catch (IllegalStateException suspended) {
      assertTrue(String.valueOf(suspended.getMessage()).startsWith("the work is suspended"));
      return false;
    }
  }

  @Test
  void fifthCrashSuspendsOnlyThatWorkForADay() {
    crash(4);
    assertTrue(runs("work"));
    crash(1);
    assertFalse(runs("work"));
    assertTrue(runs("other"));

    lead = CrashCounts.SUSPENSION.plusMinutes(1);
    assertTrue(runs("work"));
    lead = Duration.ZERO;
    assertTrue(runs("work"));
    crash(1);
    assertFalse(runs("work"));
  }

  @Test
  void progressBeginsTheCountAnew() {
    crash(4);
    start().progressed("work");
    crash(4);
    assertTrue(runs("work"));
  }

  @Test
  void orderlyStopsAndFailuresDoNotCount() {
    end(CrashCounts.CRASHES_MAX, CrashCounts::close);
    assertThrows(
        NumberFormatException.class, () -> start().step("work", "it", () -> Long.valueOf("")));
    assertEquals(List.of(), List.of(folder.toFile().list()));
  }

  @Test
  void oldCountsAreDeleted() {
    crash(1);
    lead = CrashCounts.AGE_MAX.plusMinutes(1);
    start().close();
    assertEquals(List.of(), List.of(folder.toFile().list()));
  }

  @Test
  void workGoesOnIfNothingCanBeWritten() throws IOException {
    Files.createFile(folder);
    assertTrue(runs("work"));
  }
}
