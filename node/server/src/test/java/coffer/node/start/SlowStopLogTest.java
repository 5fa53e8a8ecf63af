package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SlowStopLogTest {
  @Test
  void partThatHangsIsNamedWithItsPosition() throws Exception {
    var report = new CompletableFuture<String>();
    try (var log = new SlowStopLog(Duration.ofMillis(10), report::complete)) {
      log.begin("the index");
      var line = report.get(1, TimeUnit.MINUTES);
      assertTrue(
          line.matches("the stop has waited \\d+ s for the index, at .*SlowStopLogTest.java:\\d+"),
          line);
    }
  }
}
