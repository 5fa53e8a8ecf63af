package coffer.bench.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

final class TimingsTest {
  private static final long SECOND = 1_000_000_000;

  private static final Timings TIMINGS =
      new Timings(List.of(request(0, 1), request(1, 2), request(2, 6), request(6, 7)));

  private static Timings.Request request(long sent, long answered) {
    return new Timings.Request(sent * SECOND, answered * SECOND);
  }

  @Test
  void countsARequestInThePeriodInWhichItWasSent() {
    assertEquals(OptionalDouble.of(1000), TIMINGS.p99Millis(0, 2 * SECOND));
    assertEquals(OptionalDouble.of(4000), TIMINGS.p99Millis(0, 3 * SECOND));
    assertEquals(OptionalDouble.empty(), TIMINGS.p99Millis(3 * SECOND, 6 * SECOND));
  }

  @Test
  void findsTheLongestPauseAlsoAtTheEnd() {
    assertEquals(3, TIMINGS.longestPause(3 * SECOND, 8 * SECOND));
    assertEquals(13, TIMINGS.longestPause(3 * SECOND, 20 * SECOND));
    assertEquals(Double.POSITIVE_INFINITY, TIMINGS.longestPause(7 * SECOND, 8 * SECOND));
  }
}
