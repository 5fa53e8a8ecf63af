package coffer.node.peer.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

final class TableSizesTest {
  @Test
  void storedSizesCannotChangeOnceTheyAreInUse() {
    assertEquals(4096, Partitions.COUNT);
    assertThrows(IllegalStateException.class, () -> TableSizes.choose(new TableSizes(6, 4)));
    assertEquals(new TableSizes(12, 256), TableSizes.ofJvm());
  }
}
