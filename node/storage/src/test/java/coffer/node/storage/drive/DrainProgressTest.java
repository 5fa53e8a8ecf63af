package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class DrainProgressTest {
  private static Instant minute(long number) {
    return Instant.ofEpochSecond(60 * number);
  }

  @Test
  void aDrainStallsOnlyAfterMinutesInWhichNoPieceHasGone() {
    var waiting = DrainProgress.NONE.with(9, minute(0)).with(9, minute(4));
    assertFalse(waiting.hasStalled(minute(0), minute(4)));
    assertTrue(waiting.hasStalled(minute(0), minute(6)));
    assertFalse(waiting.hasStalled(minute(3), minute(6)), "the drive was away until then");

    var moving = waiting.with(8, minute(6)).with(8, minute(10));
    assertFalse(moving.hasStalled(minute(0), minute(10)));
    assertTrue(moving.hasStalled(minute(0), minute(12)));
  }
}
