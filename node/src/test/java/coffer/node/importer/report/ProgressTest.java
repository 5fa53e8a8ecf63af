package coffer.node.importer.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgressTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void timeLeftIsThatOfBytesOrVersionsWhicheverIsLonger() {
    var progress = new Progress(0);
    progress.done(100, 10 << 20);
    progress.moved(10 << 20);
    assertEquals(
        "100 versions, 10 MiB; 10 versions/s, 1 MiB/s; counting the rest",
        progress.line(10 * SECOND));
    progress.total(300, 1 << 30);
    assertEquals(
        "100 of 300 versions, 10 MiB of 1 GiB; 10 versions/s, 1 MiB/s; 16 min left",
        progress.line(10 * SECOND));
  }

  @ParameterizedTest
  @CsvSource({"1000, 0", "1000, 60", "1, 1000000000"})
  void versionsThatAreUnlikeTheRestGiveNoEstimate(long versions, long bytes) {
    var progress = new Progress(0);
    progress.total(2000, 1 << 30);
    progress.done(versions, bytes);
    var line = progress.line(10 * SECOND);
    assertTrue(line.endsWith("; time left unknown"), line);
  }

  @Test
  void fastStartOfAResumedRunIsForgotten() {
    var progress = new Progress(0);
    progress.total(1_000_100, 0);
    progress.done(1_000_000, 0);
    var line = "";
    for (int second = 1; second <= 20; second++) {
      progress.done(1, 0);
      line = progress.line(second * SECOND);
    }
    assertTrue(line.endsWith("; 80 s left"), line);
  }
}
