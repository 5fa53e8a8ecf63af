package coffer.node.peer.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.Partitions;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DigestTest {
  private static final String ONE = "01019b5a3c2d1e0f8899aabbccddeeff";
  private static final String TWO = "03019b5a3c2d1f700123456789abcdef";

  @Test
  void theDifferenceNamesASingleBlob() {
    var both = Digest.of(ONE).plus(Digest.of(TWO));
    assertEquals(Optional.of(TWO), both.minus(Digest.of(ONE)).single());
    assertEquals(Optional.of(TWO), Digest.of(ONE).minus(both).single());
    assertEquals(Optional.empty(), both.single());
    assertEquals(Digest.EMPTY, both.minus(Digest.of(TWO)).minus(Digest.of(ONE)));
  }

  @Test
  void anIncompleteCopyDiffersFromAWholeOneAndFromNone() {
    var incomplete = new HeldBlob(ONE, 0, 10).digest();
    assertNotEquals(Digest.of(ONE), incomplete);
    assertNotEquals(Digest.EMPTY, incomplete);
  }

  @Test
  void partitionsAreThoseOfStoredKeys() {
    assertEquals(455, Partitions.of(ONE));
    assertEquals(2462, Partitions.of(TWO));
  }

  @Test
  void consecutiveIdsSpreadEvenly() {
    var counts = new int[Partitions.COUNT];
    for (long low = 0; low < 100L * Partitions.COUNT; low++) {
      counts[Partitions.of(1L << 56, low)]++;
    }
    assertTrue(Arrays.stream(counts).allMatch(count -> count > 50 && count < 150));
  }
}
