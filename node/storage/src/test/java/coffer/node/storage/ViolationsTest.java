package coffer.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ViolationsTest {
  @Test
  void repeatedReportIsLoggedOnceInTheWordsThatTheRigSearchesFor() {
    var violations = new Violations();
    var _ = violations.report(Invariant.MOVE_KEEPS_PIECE, "piece 1");
    var _ = violations.report(Invariant.MOVE_KEEPS_PIECE, "piece 1");
    assertEquals(List.of("invariant violated: MOVE_KEEPS_PIECE: piece 1"), violations.messages());
    assertFalse(violations.contains(Invariant.WRITE_HAS_QUORUM));
  }
}
