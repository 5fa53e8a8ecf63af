package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.Failure;
import coffer.store.StoreException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BucketLimitsTest {
  @ParameterizedTest
  @CsvSource({
    "10000, 192, 10000, 10000, 'can have 10,000'",
    "1000000, 16384, 1000000, 1000000, 'can have 1,000,000'",
    "1000000, 192, 12288, 12288, memory",
    "10000, 114, 10000, 10000, 'can have 10,000'",
    "10000, 192, 7288, 17288, memory",
    "10000, 192, 3644, 20932, memory"
  })
  void lastBucketIsAllowedAndTheNextRefused(
      int ofAccount, long heapMib, int own, int all, String reason) {
    var limits = BucketLimits.ofHeap(heapMib << 20).withOfAccount(ofAccount);
    limits.requireRoom(own - 1, all - 1);
    var refusal = assertThrows(StoreException.class, () -> limits.requireRoom(own, all));
    assertEquals(Failure.TOO_MANY_BUCKETS, refusal.failure());
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
  }
}
