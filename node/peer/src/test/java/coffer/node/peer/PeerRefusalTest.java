package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerRefusalTest {
  /** Release 0.5.0 sends these, and compares what it gets with them. */
  @ParameterizedTest
  @CsvSource({
    "503, no handler for this path, STARTING",
    "503, the calling node is not a member of the cluster, NOT_A_MEMBER",
    "503, storage full, FULL",
    "503, storage, UNAVAILABLE",
    "403, fenced, FENCED",
    "403, '', FORBIDDEN",
    "400, malformed, MALFORMED",
    "401, '', WRONG_TOKEN",
    "404, storage, NOT_FOUND",
    "409, refused, CONFLICT",
    "410, removed, GONE",
    "421, leader=, NOT_LEADER",
    "425, the index is being opened, OPENING",
    "429, refused, BUSY",
    "500, failed, FAILED",
  })
  void releasedRefusalsAreReadAndWrittenAsTheyWere(int status, String text, PeerRefusal refusal) {
    assertEquals(refusal, PeerRefusal.of(status, text));
    assertEquals(status, refusal.status());
    assertEquals(text, refusal.text(text));
  }

  @Test
  void fixedTextCountsOnlyWithItsStatus() {
    assertEquals(PeerRefusal.CONFLICT, PeerRefusal.of(409, "fenced"));
  }

  @Test
  void unknownStatusIsReadByItsHundred() {
    assertEquals(PeerRefusal.MALFORMED, PeerRefusal.of(431, ""));
    assertEquals(PeerRefusal.FAILED, PeerRefusal.of(507, ""));
  }
}
