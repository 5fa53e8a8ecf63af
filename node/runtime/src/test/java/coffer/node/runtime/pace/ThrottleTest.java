package coffer.node.runtime.pace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ThrottleTest {
  @Test
  void eachStepWaitsUntilTheEarlierOnesFitTheRate() throws InterruptedException {
    long[] time = {0};
    var limit = Throttle.of(1000, Duration.ZERO, () -> time[0], nanos -> time[0] += nanos);
    for (int taken = 0; taken < 11; taken++) {
      limit.take(100);
    }
    assertEquals(1_000_000_000L, time[0]);
  }

  @Test
  void unusedTimeCountsUpToTheCredit() throws InterruptedException {
    long[] time = {0};
    var limit = Throttle.of(1000, Duration.ofMillis(300), () -> time[0], nanos -> time[0] += nanos);
    time[0] = 5_000_000_000L;
    for (int taken = 0; taken < 11; taken++) {
      limit.take(100);
    }
    assertEquals(5_700_000_000L, time[0]);
  }
}
