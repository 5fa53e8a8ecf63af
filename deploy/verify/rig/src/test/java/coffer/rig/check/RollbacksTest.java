package coffer.rig.check;

import static coffer.rig.check.HandwrittenHistory.match;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.rig.history.Operation;
import coffer.rig.history.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The survivor has all writes until 100; the quorum is lost at 200, and back at 300. */
final class RollbacksTest {
  private static final Recovery RECOVERY = new Recovery("z", true, 50, 100, 200, 300);

  private static boolean holds(HandwrittenHistory history, Recovery... recoveries) {
    return HistoryChecks.registers(history.operations(), List.of(recoveries)).passes();
  }

  /** Two writes that the survivor has, and two that it may lack. */
  private static HandwrittenHistory writes() {
    return new HandwrittenHistory()
        .put(1, 10, 20)
        .put(2, 80, 90)
        .put(3, 110, 120)
        .put(4, 150, 160)
        .get(4, 170, 180);
  }

  @Test
  void writesThatNoSurvivorAppliedMayBeLost() {
    for (long value : List.of(2L, 3L, 4L)) {
      assertTrue(holds(writes().get(value, 310, 320), RECOVERY), "value " + value);
    }
    assertFalse(holds(writes().get(2, 310, 320)), "only by a recovery");
  }

  @Test
  void writeThatSurvivorAppliedMustStay() {
    assertFalse(holds(writes().get(1, 310, 320), RECOVERY));
    assertFalse(holds(writes().absent(310, 320), RECOVERY));
    assertFalse(holds(new HandwrittenHistory().put(1, 10, 20).absent(310, 320), RECOVERY));
  }

  @Test
  void keyGoesBackOnceAndOnlyDuringTheRecovery() {
    assertFalse(holds(writes().get(2, 185, 190), RECOVERY), "before");
    assertFalse(holds(writes().get(4, 310, 320).get(2, 330, 340), RECOVERY), "after");
    assertFalse(holds(writes().get(3, 210, 220).get(2, 230, 240), RECOVERY), "twice");
    assertFalse(holds(writes().get(2, 310, 320).get(4, 330, 340), RECOVERY), "and forward again");
    assertFalse(holds(writes().put(5, 310, 320).get(2, 330, 340), RECOVERY), "a later write");
  }

  @Test
  void creationAndDeletionMayBeTakenBack() {
    assertTrue(holds(new HandwrittenHistory().put(1, 110, 120).absent(310, 320), RECOVERY));
    var deleted = new HandwrittenHistory().put(1, 10, 20).delete(110, 120).get(1, 310, 320);
    assertTrue(holds(deleted, RECOVERY));
  }

  @Test
  void otherGroupsLoseNothing() {
    for (var zone : List.of("", "y")) {
      var other = new Recovery(zone, true, 50, 100, 200, 300);
      assertFalse(holds(writes().get(2, 310, 320), other), zone);
    }
  }

  @Test
  void eachRecoveryHasItsOwnPeriod() {
    var second = new Recovery("z", true, 350, 400, 500, 600);
    assertTrue(
        holds(writes().get(2, 310, 320).put(5, 410, 420).get(2, 610, 620), RECOVERY, second));
    assertFalse(
        holds(writes().get(2, 310, 320).put(5, 410, 420).get(3, 610, 620), RECOVERY, second));
  }

  @Test
  void keysOfLostZoneAreGone() {
    var gone = new Recovery("z", false, 50, 200, 200, 300);
    assertTrue(holds(writes().absent(310, 320), gone));
    assertFalse(holds(writes().get(4, 310, 320), gone));
  }

  @Test
  void survivorMayHaveAcceptedWhatTheNextLeaderRefused() {
    var refused = new Outcome.ConditionFailed();
    assertTrue(holds(writes().put(9, 95, 130, match(2), refused).get(9, 310, 320), RECOVERY));
    assertFalse(holds(writes().put(9, 85, 95, match(1), refused).get(9, 310, 320), RECOVERY));
  }

  @Test
  void onlyRecentValuesMayLoseTheirBytes() {
    assertEquals(Finding.Status.OK, bytesLost(2, RECOVERY).status());
    assertEquals(Finding.Status.VIOLATED, bytesLost(1, RECOVERY).status());
    assertFalse(bytesLost(2, new Recovery("", true, 50, 100, 200, 300)).passes());
  }

  private static Finding bytesLost(long value, Recovery recovery) {
    List<Operation> operations = writes().get(value, 310, 320).operations();
    return LostValues.check(operations, List.of(operations.getLast()), List.of(recovery));
  }
}
