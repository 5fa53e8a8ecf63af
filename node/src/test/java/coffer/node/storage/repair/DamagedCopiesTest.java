package coffer.node.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The limit of the list of damaged copies. */
final class DamagedCopiesTest {
  @Test
  void fullListTakesAnotherOnceOneIsMended() {
    var damaged = new DamagedCopies(Optional.empty());
    for (int blob = 0; blob < DamagedCopies.COPIES_MAX; blob++) {
      assertTrue(damaged.add("blob" + blob, 0));
    }
    assertFalse(damaged.add("another", 0));
    assertEquals(DamagedCopies.COPIES_MAX, damaged.blobIds().size());
    assertTrue(damaged.remove("blob7"));
    assertTrue(damaged.add("another", 0));
  }
}
