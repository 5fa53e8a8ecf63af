package coffer.bench.endurance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.bench.overload.Cluster;
import coffer.bench.overload.Coffer;
import coffer.bench.overload.Setup;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of the endurance run, and its verdict. */
final class EnduranceTest {
  @Test
  @Tag("slow")
  void oneRoundMeasuresEverythingAndProvesNothing(@TempDir Path folder) throws Exception {
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    var setup = new Setup(folder, "127.0.0.1", false, 3, 2048, Long.MAX_VALUE);
    try (var node = Cluster.start(setup, new Coffer("coffer", Path.of("../../bin/coffer")), 1)) {
      assertFalse(new Endurance(node, out).run(1, Duration.ZERO));
    }
    var text = printed.toString(StandardCharsets.UTF_8);
    long measured = text.lines().filter(line -> line.matches(".*, then [1-9].*")).count();
    assertEquals(Resource.values().length, measured, text);
  }

  @Test
  void onlyTheFirstThirdMayGrow() {
    assertTrue(Trend.of(List.of(10L, 50L, 90L, 110L, 115L, 95L)).isFlat());
    assertFalse(Trend.of(List.of(100L, 110L, 120L, 130L, 140L, 150L)).isFlat());
  }

  @Test
  void missingSamplesAreNotFlat() {
    assertFalse(Trend.of(List.of(5L)).isFlat());
    assertFalse(Trend.of(List.of(0L, 0L, 0L)).isFlat());
  }
}
