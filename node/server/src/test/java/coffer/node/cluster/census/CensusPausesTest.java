package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CensusPausesTest {
  /** As long as a count waits for a node that does not answer. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final CensusPauses pauses = new CensusPauses(Duration.ofHours(1));

  private static Optional<BlobCensus> degraded(long blobs) {
    return degraded(blobs, 1_000_000);
  }

  private static Optional<BlobCensus> degraded(long blobs, long all) {
    var basis = new BlobCensus.Basis("", List.of(), List.of(), Map.of());
    return Optional.of(
        new BlobCensus(
            "region", basis, all, Map.of(Holding.State.DEGRADED, blobs), Map.of(), false, null, 0));
  }

  private long secondsAfter(Duration took, Optional<BlobCensus> result) {
    return pauses.after(took, result).toSeconds();
  }

  @Test
  void countsTakeATenthOfTheTime() {
    assertEquals(100, secondsAfter(TIMEOUT, degraded(1)));
    assertEquals(2, secondsAfter(Duration.ofMillis(5), degraded(1)));
    assertEquals(3600, secondsAfter(TIMEOUT, degraded(0)));
    assertEquals(36_000, secondsAfter(Duration.ofHours(1), degraded(0)));
  }

  @Test
  void slowNodeDoesNotLeaveTheCountOfAFewBlobsStaleForMinutes() {
    assertEquals(15, secondsAfter(TIMEOUT, degraded(11, 300)));
  }

  @Test
  void oneMissedAnswerDoesNotLeaveTheNumbersUnknownForLong() {
    assertEquals(2, secondsAfter(TIMEOUT, Optional.empty()));
    secondsAfter(TIMEOUT, degraded(1));
    assertEquals(2, secondsAfter(Duration.ofHours(3), Optional.empty()));
  }

  @Test
  void countsThatKeepFailingReturnToATenthOfTheTime() {
    assertEquals(
        List.of(2L, 4L, 8L, 16L, 32L, 64L, 100L, 100L),
        Stream.generate(() -> secondsAfter(TIMEOUT, Optional.empty())).limit(8).toList());
  }
}
