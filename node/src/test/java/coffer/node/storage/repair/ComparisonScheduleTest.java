package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of the schedule of comparisons. */
final class ComparisonScheduleTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration QUIET = Duration.ofMinutes(2);

  private Instant now = START;
  private final ComparisonSchedule schedule = new ComparisonSchedule(HOUR, QUIET, () -> now);

  private static Member member(String host, Member.State state) {
    return new Member("n1", "zone1-az1", host, 7000, "peer", state, "");
  }

  private void members(Member... members) {
    schedule.membersAre(List.of(members), now);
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
    assertTrue(schedule.settled(now));

    members(member("b", Member.State.LEAVING));

    assertTrue(schedule.due(now));
    assertFalse(schedule.settled(now));
  }

  @Test
  void deferredComparisonRunsWhenMembersAreSettled() {
    assertFalse(schedule.settled(START.plus(QUIET).minusMillis(1)));
    schedule.onceSettled();

    assertDueAfter(QUIET);
    assertTrue(schedule.settled(START.plus(QUIET)));
  }
}
