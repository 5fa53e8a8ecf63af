package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import coffer.node.config.DrainSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code StopIT} tests the drain as clients see it. */
final class DrainTest {
  @Test
  void restartDoesNotWaitForTheDelay() {
    var drain = new Drain(new DrainSettings(Duration.ofHours(1), Duration.ofHours(1)));
    drain.hurry();
    assertTimeoutPreemptively(Duration.ofSeconds(20), drain::begin);
  }
}
