package coffer.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.cache.Caches;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapShareTest {
  @ParameterizedTest
  @ValueSource(longs = {114, 185, 704, 4096})
  void fullBudgetsFitIntoTheHeap(long mib) {
    long heap = mib << 20;
    long budgets = Arrays.stream(HeapShare.values()).mapToLong(share -> share.of(heap)).sum();
    long all = budgets + HeapShare.ofConnections(heap) + Caches.RESIDENT_BYTES;

    assertTrue(all <= heap, all + " of " + heap);
    assertTrue(all > heap * 0.99, all + " of " + heap);
  }
}
