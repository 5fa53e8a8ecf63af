package coffer.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.benmanes.caffeine.cache.Cache;
import org.junit.jupiter.api.Test;

class CachesTest {
  private final Cache<Integer, byte[]> cache =
      Caches.<Integer, byte[]>ofBytes(1 << 20, (_, value) -> value.length).build();

  @Test
  void isWithinItsBoundAfterEachCall() {
    for (int key = 0; key < 200; key++) {
      cache.put(key, new byte[100_000]);

      assertTrue(cache.asMap().size() <= 10, "after " + key);
    }
    assertEquals(10, cache.asMap().size());
  }

  @Test
  void countsEntriesThatWeighNothing() {
    for (int key = 0; key < 100_000; key++) {
      cache.put(key, new byte[0]);
    }

    assertTrue(cache.asMap().size() < 10_000);
  }

  @Test
  void answersButDoesNotKeepWhatExceedsItsBound() {
    assertEquals(2 << 20, cache.get(1, _ -> new byte[2 << 20]).length);

    assertNull(cache.getIfPresent(1));
  }
}
