package coffer.node.storage.drive;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.PieceId;
import org.junit.jupiter.api.Test;

final class ClaimsTest {
  private final Claims claims = new Claims(100);

  private static PieceId copy(long millis, int number) {
    return new PieceId.Copy("01%012x%018x".formatted(millis, 0), number);
  }

  private boolean writeIsFresh(PieceId piece) {
    var claim = claims.open(piece).orElseThrow();
    claims.end(claim, true);
    return claim.isFresh;
  }

  @Test
  void onlyANewPieceOfABlobFromAfterTheStartIsFresh() {
    assertFalse(writeIsFresh(copy(100, 0)));
    assertFalse(writeIsFresh(copy(100, 1)));
    assertTrue(writeIsFresh(copy(101, 0)));
    assertTrue(writeIsFresh(copy(101, 1)));
    assertFalse(writeIsFresh(copy(101, 1)));
  }

  @Test
  void siblingOfABlobThatWasForgottenIsLookedUp() {
    for (int later = 0; later <= Claims.BLOBS_KEPT; later++) {
      assertTrue(writeIsFresh(copy(200 + later, 0)));
    }
    assertTrue(writeIsFresh(copy(201, 1)));
    assertFalse(writeIsFresh(copy(200, 1)));
  }
}
