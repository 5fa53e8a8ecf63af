package coffer.http.server.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class LatencyLimitTest {
  private static final long MILLI = 1_000_000;

  private final LatencyLimit limit = new LatencyLimit(4);

  /** Periods in which more clients come than are admitted. */
  private void saturate(int periods, IntToLongFunction latencyAt) {
    for (int period = 0; period < periods; period++) {
      limit.update(latencyAt.applyAsLong(limit.value()), limit.value());
    }
  }

  private void assertLimit(int least, int most) {
    assertTrue(least <= limit.value() && limit.value() <= most, "limit " + limit.value());
  }

  @Test
  void settlesWhereTheLatencyMeetsItsTargetAndStaysThere() {
    saturate(20, running -> running * MILLI);
    assertLimit(95, 100);
    saturate(10_000, running -> running * MILLI);
    assertLimit(95, 100);
  }

  @Test
  void followsANodeThatBecomesSlowerWithinTwoSeconds() {
    saturate(20, running -> running * MILLI);
    saturate(8, running -> running * MILLI * 10);
    assertLimit(9, 11);
  }

  @Test
  void growsAlthoughDistanceMakesEveryRequestSlow() {
    saturate(100, running -> Math.max(200, running) * MILLI);
    assertLimit(200, 400);
  }

  @Test
  void staysAtTheFloorWhereEvenThatIsTooSlow() {
    saturate(100, running -> running * MILLI * 200);
    assertEquals(4, limit.value());
  }

  @Test
  void doesNotGrowUnused() {
    for (int period = 0; period < 100; period++) {
      limit.update(MILLI, 3);
    }
    assertEquals(6, limit.value());
  }
}
