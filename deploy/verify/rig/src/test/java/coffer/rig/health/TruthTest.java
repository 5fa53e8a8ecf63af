package coffer.rig.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TruthTest {

  @Test
  void shardsCountByTheirDistinctNumbers() {
    assertEquals(new Truth.Copies(2, 2), Truth.Copies.of(3, List.of("020100", "020101", "020102")));
    assertEquals(new Truth.Copies(2, 1), Truth.Copies.of(3, List.of("020100", "020101", "020101")));
    assertEquals(0, Truth.Copies.of(3, List.of("020100", "020100")).live());
  }

  @Test
  void blobThatIsBeingConvertedCountsInItsCompleteForm() {
    assertFalse(Truth.Copies.of(2, List.of("", "010001", "040200")).lacking());
    assertTrue(Truth.Copies.of(2, List.of("", "040200")).lacking());
  }
}
