package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RostersTest {
  private final AtomicLong now = new AtomicLong();
  private final Rosters rosters = new Rosters(now::get);

  private static Roster roster(long term, long index, String... nodeIds) {
    return new Roster(term, index, Set.of(nodeIds));
  }

  @Test
  void nobodyIsExcludedWithoutARoster() {
    assertFalse(rosters.excludes("b"));

    rosters.applied(roster(1, 6, "a"));
    assertTrue(rosters.excludes("b"));
  }

  @Test
  void olderRosterChangesNothing() {
    rosters.applied(roster(1, 5, "a", "removed"));
    rosters.received(roster(2, 9, "a", "new"));
    rosters.received(roster(1, 7, "a", "removed"));
    assertTrue(rosters.excludes("removed"));
    assertFalse(rosters.excludes("new"));
    rosters.applied(roster(2, 10, "a"));
    assertTrue(rosters.excludes("new"));
  }

  @Test
  void recoveredHistoryWinsOverALongerAbandonedOne() {
    rosters.applied(roster(1_003, 50, "a"));
    rosters.received(roster(3, 900, "a", "dropped"));
    assertTrue(rosters.excludes("dropped"));
  }

  @Test
  void receivedRosterLastsOnlyWhileItIsRepeated() {
    rosters.applied(roster(1, 5, "a", "b"));
    for (int round = 0; round < 3; round++) {
      rosters.received(roster(9, 9, "a", "c"));
      now.addAndGet(Rosters.RECEIVED_LIFETIME.toNanos());
      assertTrue(rosters.excludes("b"));
    }
    now.incrementAndGet();
    assertFalse(rosters.excludes("b"));
  }
}
