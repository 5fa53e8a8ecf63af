package coffer.node.index.outbox;

import coffer.cache.Caches;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.Arrays;
import java.util.function.Supplier;

/** A cache of what the rows of targets mean. It compares their bytes, so it is never stale. */
final class ParsedRows<T> {
  private static final int HEAP_DIVISOR = 512;

  /** A row, and about twice its size for what it means. */
  private static final int BYTES_PER_ROW_BYTE = 3;

  private record Parsed<T>(byte[] row, T value) {}

  private final Cache<String, Parsed<T>> known =
      Caches.<String, Parsed<T>>ofHeap(
              HEAP_DIVISOR, (_, parsed) -> (long) BYTES_PER_ROW_BYTE * parsed.row().length)
          .build();

  T of(String name, byte[] row, Supplier<T> parse) {
    var found = known.getIfPresent(name);
    if (found != null && Arrays.equals(found.row(), row)) {
      return found.value();
    }
    var value = parse.get();
    known.put(name, new Parsed<>(row, value));
    return value;
  }
}
