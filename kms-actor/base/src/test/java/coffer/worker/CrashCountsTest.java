package coffer.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.worker.CrashCounts.Attempt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
    return new CrashCounts(folder, () -> Instant.now().plus(lead));
  }

  /** Waits as a suspect must. */
  private Attempt begin(CrashCounts counts, String work) {
    try {
      return counts.begin(work, "the work");
    } catch (DeferredException deferred) {
      lead = lead.plus(CrashCounts.TRIAL);
      return counts.begin(work, "the work");
    }
  }

  /** Ends processes within an attempt. Each successor gets the files as they were then. */
  private void end(int times, BiConsumer<CrashCounts, Attempt> last) {
    for (int time = 0; time < times; time++) {
      var counts = start();
      last.accept(counts, begin(counts, "work"));
      folder = copy();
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
    end(times, (_, _) -> {});
  }

  private boolean runs(String work) {
    try {
      begin(start(), work).close();
      return true;
    } catch (DeferredException suspended) {
      assertTrue(suspended.isSuspended());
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
    end(20, (_, attempt) -> attempt.progressed());
    crash(3);
    assertTrue(runs("work"));
  }

  @Test
  void endOfAPieceIsProgressOnlyAfterTheTrial() {
    end(
        20,
        (_, attempt) -> {
          lead = lead.plus(CrashCounts.TRIAL);
          attempt.outlived();
        });
    assertTrue(runs("work"));
    end(4, (_, attempt) -> attempt.outlived());
    assertFalse(runs("work"));
  }

  @Test
  void onlyTheFirstProgressIsWritten() throws IOException {
    crash(1);
    var attempt = begin(start(), "work");
    attempt.progressed();
    Files.delete(folder.toFile().listFiles()[0].toPath());
    attempt.progressed();
    attempt.outlived();
    assertEquals(List.of(), List.of(folder.toFile().list()));
  }

  /** The culprit ends the node at once, and the others need a second to make progress. */
  @Test
  void workBesideTheCauseIsNotSuspended() {
    var others = IntStream.range(0, 30).mapToObj(number -> "other " + number).toList();
    for (int crashes = 0; crashes < CrashCounts.CRASHES_MAX; crashes++) {
      var counts = start();
      var begun = new HashMap<String, Attempt>();
      while (!begun.containsKey("work")) {
        begun.values().forEach(Attempt::progressed);
        lead = lead.plusSeconds(1);
        for (var work : Stream.concat(others.stream(), Stream.of("work")).toList()) {
          try {
            begun.computeIfAbsent(work, _ -> counts.begin(work, work));
          } catch (DeferredException deferred) {
            assertFalse(deferred.isSuspended(), work);
          }
        }
      }
      folder = copy();
    }
    assertFalse(runs("work"));
    assertEquals(others, others.stream().filter(this::runs).toList());
  }

  @Test
  void deletingTheFolderResumesWork() throws IOException {
    crash(CrashCounts.CRASHES_MAX);
    var counts = start();
    assertThrows(DeferredException.class, () -> counts.begin("work", "it"));
    Files.move(folder, root.resolve("deleted"));
    counts.begin("work", "it").close();
    assertTrue(Files.isDirectory(folder));
  }

  @Test
  void orderlyStopsAndFailuresDoNotCount() {
    end(CrashCounts.CRASHES_MAX, (counts, _) -> counts.close());
    assertThrows(
        NumberFormatException.class, () -> start().run("work", "it", () -> Long.valueOf("")));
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
