package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of the schedule of comparisons. */
final class ComparisonScheduleTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration QUIET = Duration.ofMinutes(2);

  private Instant now = START;
  private ClusterMap map = ClusterMap.hashed(List.of());
  private final ComparisonSchedule schedule = new ComparisonSchedule(HOUR, QUIET, () -> now);

  private static Member member(String host, Member.State state) {
    return new Member("n1", "zone1-az1", host, 7000, "peer", state, "");
  }

  private void members(Member... members) {
    map = ClusterMap.hashed(List.of(members));
    schedule.mapIs(map, now);
  }

  @BeforeEach
  void compare() {
    members(member("a", Member.State.ACTIVE));
    assertTrue(schedule.due(now), "at start");
    schedule.begun(now);
    schedule.ended(now);
  }

  private void assertDueAfter(Duration time) {
    assertFalse(schedule.due(START.plus(time).minusMillis(1)));
    assertTrue(schedule.due(START.plus(time)));
  }

  @Test
  void nextComparisonFollowsAfterInterval() {
    assertDueAfter(HOUR);
  }

  @Test
  void earliestRequestedTimeApplies() {
    schedule.within(Duration.ofMinutes(5));
    schedule.within(Duration.ofMinutes(1));
    schedule.by(START.plus(Duration.ofMinutes(9)));

    assertDueAfter(Duration.ofMinutes(1));
  }

  @Test
  void failedWorkMakesComparisonIncomplete() {
    assertEquals(Optional.of(START), schedule.last());
    schedule.again();
    assertEquals(Optional.empty(), schedule.last());
    assertDueAfter(Duration.ofSeconds(15));

    now = now.plusSeconds(15);
    schedule.begun(now);
    schedule.ended(now);

    assertEquals(Optional.of(now), schedule.last());
  }

  @Test
  void membershipChangeTriggersComparison() {
    now = now.plus(QUIET);
    members(member("b", Member.State.ACTIVE));
    assertFalse(schedule.due(now), "an address places nothing");
    assertTrue(schedule.settled(map, now));

    members(member("b", Member.State.LEAVING));

    assertTrue(schedule.due(now));
    assertFalse(schedule.settled(map, now));
  }

  @Test
  void layoutsNodesThatAreOutAndDrivesBeginTheQuietPeriodAgain() {
    var layouts =
        Map.<Scope, Layout>of(new Scope.Region(), Layout.alone(1, "n1", 2, Optional.empty()));
    var out = new ClusterMap(map.members(), Set.of("n1"), Map.of());
    var laidOut = new ClusterMap(map.members(), Set.of("n1"), layouts);

    assertUnsettles(() -> schedule.mapIs(out, now), out);
    assertUnsettles(() -> schedule.mapIs(laidOut, now), laidOut);
    assertUnsettles(() -> schedule.changed(now), laidOut);
    assertFalse(schedule.settled(out, now), "it is the map no longer");
  }

  private void assertUnsettles(Runnable change, ClusterMap after) {
    schedule.begun(now);
    schedule.ended(now);
    change.run();
    assertTrue(schedule.due(now));
    assertEquals(Optional.empty(), schedule.last());
    assertFalse(schedule.settled(after, now.plus(QUIET).minusMillis(1)));
    now = now.plus(QUIET);
    assertTrue(schedule.settled(after, now));
  }
}
