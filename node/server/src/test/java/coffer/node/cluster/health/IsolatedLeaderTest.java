package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class IsolatedLeaderTest {
  private long now;
  private final IsolatedLeader leader = new IsolatedLeader(() -> now);

  @Test
  void handsOverNeitherForAMomentNorForItsOwnPauseNorInQuickCircles() {
    assertEquals(0, handOvers(3, true) + handOvers(1, false) + handOvers(2, true));
    now += Duration.ofMinutes(1).toNanos();
    assertEquals(0, handOvers(1, true));
    assertEquals(1, handOvers(15, true));
    assertEquals(1, handOvers(2, true));
  }

  private int handOvers(int seconds, boolean hasBetterLeader) {
    int count = 0;
    for (long left = Duration.ofSeconds(seconds).dividedBy(ProgressWatch.TICK); left > 0; left--) {
      now += ProgressWatch.TICK.toNanos();
      count += leader.shouldHandOver(hasBetterLeader) ? 1 : 0;
    }
    return count;
  }
}
