package coffer.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the checker of all promises that something succeeds, or does so in time. */
final class TimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private Duration now = Duration.ZERO;

  private void require(Duration limit, Supplier<List<String>> objections) {
    Violation.unlessEmpty(
        "it ends", Time.poll(limit, objections, () -> now, pause -> now = now.plus(pause)));
  }

  @Test
  void objectionThatEndsInTimePasses() {
    require(LIMIT, () -> now.toSeconds() < 30 ? List.of("not yet") : List.of());
    assertTrue(now.compareTo(LIMIT) < 0, now::toString);
  }

  @Test
  void objectionThatEndsTooLateFails() {
    var failure =
        assertThrows(
            Violation.class,
            () -> require(LIMIT, () -> now.toSeconds() < 70 ? List.of("not yet") : List.of()));
    assertEquals("expected that it ends\n    not yet", failure.getMessage());
    assertTrue(now.compareTo(LIMIT) >= 0, now::toString);
  }

  @Test
  void failedRequestFailsAndIsNotRepeatedWithoutTime() {
    assertThrows(
        Violation.class,
        () ->
            require(
                Duration.ZERO,
                () -> {
                  throw new CompletionException(new IOException("refused"));
                }));
    assertEquals(Duration.ZERO, now);
  }
}
