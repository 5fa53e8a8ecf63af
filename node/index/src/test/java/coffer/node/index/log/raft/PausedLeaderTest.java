package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PausedLeaderTest {
  private long now;
  private final PausedLeader voter = new PausedLeader(() -> now);

  @Test
  void waitsOnlyForALeaderThatListensAndOnlyForAWhile() {
    assertFalse(voter.denies("b", _ -> true));
    voter.heard("a");
    now += PausedLeader.PAUSE_MAX.toNanos() - 1;
    assertTrue(voter.denies("b", "a"::equals));
    assertFalse(voter.denies("b", _ -> false));
    assertFalse(voter.denies("a", _ -> true));
    now++;
    assertFalse(voter.denies("b", _ -> true));
  }
}
