package coffer.node.cluster.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.report.DriveReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FullVotersTest {
  private static final Optional<DriveReport> FULL = folder(1L << 30, 0);
  private static final Optional<DriveReport> IN_RESERVE = folder(1L << 30, 8 << 20);

  private static Optional<DriveReport> folder(long bytes, long free) {
    return Optional.of(
        new DriveReport(
            "id", "data", "full", false, false, false, bytes, free, 0, 0, 0, null, false, 1, null));
  }

  @Test
  void electionNeedsRoomOnAMajority() {
    assertTrue(FullVoters.leaveAMajority(List.of(IN_RESERVE)));
    assertTrue(FullVoters.leaveAMajority(List.of(IN_RESERVE, IN_RESERVE)));
    assertFalse(FullVoters.leaveAMajority(List.of(FULL, IN_RESERVE)));
    assertTrue(FullVoters.leaveAMajority(List.of(FULL, IN_RESERVE, IN_RESERVE, IN_RESERVE)));
    assertFalse(FullVoters.leaveAMajority(List.of(FULL, FULL, IN_RESERVE, IN_RESERVE)));
  }

  @Test
  void unknownRoomKeepsNoLeaderInPlace() {
    assertTrue(FullVoters.leaveAMajority(List.of(Optional.empty(), folder(0, 0))));
  }
}
