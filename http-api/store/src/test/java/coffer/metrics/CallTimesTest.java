package coffer.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CallTimesTest {
  private static final long MS = 1_000_000;

  private long now = -25_000 * MS;
  private final CallTimes times = new CallTimes(() -> now);

  @Test
  void callsThatHangAreNotHiddenByThoseThatEnded() {
    times.began();
    times.ended(now - MS);
    now += 5_000 * MS;
    times.began();
    times.began();
    assertEquals(new CallTimes.Recent(1, MS, MS), times.recent());
    now += 8_000 * MS;
    assertEquals(new CallTimes.Recent(1, 8_000 * MS, 8_000 * MS), times.recent());
    times.failed();
    times.failed();
    now += 8_000 * MS;
    assertEquals(new CallTimes.Recent(1, MS, MS), times.recent());
  }

  @Test
  void recentCallsAreForgottenButTheHistogramKeepsThem() {
    times.ended(now - 300 * MS);
    now += 40_000 * MS;
    times.ended(now - MS);
    assertEquals(new CallTimes.Recent(2, 301 * MS, 300 * MS), times.recent());
    now += 20_000 * MS;
    assertEquals(new CallTimes.Recent(1, MS, MS), times.recent());
    times.ended(now - 20_000 * MS);
    now += 60_000 * MS;
    assertEquals(new CallTimes.Recent(0, 0, 0), times.recent());

    var metrics = new Metrics();
    metrics.histogram(
        "x_seconds", "X.", List.of("work", "drive"), () -> Map.of(List.of("read", "a\"b"), times));
    var page = metrics.render();
    for (var line :
        List.of(
            "# TYPE x_seconds histogram",
            "x_seconds_bucket{drive=\"a\\\"b\",work=\"read\",le=\"0.25\"} 1",
            "x_seconds_bucket{drive=\"a\\\"b\",work=\"read\",le=\"1.0\"} 2",
            "x_seconds_count{drive=\"a\\\"b\",work=\"read\"} 3")) {
      assertTrue(page.contains(line + "\n"), page);
    }
  }
}
