package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.health.IsolatedLeader.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IsolatedLeaderTest {
  private long now;
  private final IsolatedLeader leader = new IsolatedLeader(() -> now);

  private static String better(int voters, long brokenLinks, Voter... others) {
    return IsolatedLeader.betterLeader(voters, brokenLinks, List.of(others)).orElse("none");
  }

  @Test
  void partialPartitionMovesTheLeadToTheNodeThatReachesAll() {
    assertEquals("b", better(3, 1, new Voter("b", true, Optional.of(0L))));
    assertEquals("none", better(3, 1, new Voter("b", true, Optional.of(1L))), "c is dead");
    assertEquals("none", better(3, 1, new Voter("b", true, Optional.empty())), "b is slow");
  }

  @Test
  void votersThatOnlyRaftReachesTakeOverIfTheyAreAMajority() {
    var b = new Voter("b", false, Optional.empty());
    var c = new Voter("c", false, Optional.empty());
    assertEquals("b", better(3, 2, b, c));
    assertEquals("none", better(3, 2, b));
    assertEquals("none", better(5, 2, b, c));
  }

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
