package coffer.node.index.outbox;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A cache of what rows mean. It compares their bytes, so it is never stale. */
final class ParsedRows<T> {
  private static final int ROWS_MAX = 4096;
  private static final long BYTES_MAX = 16 << 20;

  private record Parsed<T>(byte[] row, T value) {}

  private final Map<String, Parsed<T>> known = new ConcurrentHashMap<>();
  private long bytes;

  T of(String name, byte[] row, Supplier<T> parse) {
    var found = known.get(name);
    if (found != null && Arrays.equals(found.row(), row)) {
      return found.value();
    }
    var value = parse.get();
    keep(name, new Parsed<>(row, value));
    return value;
  }

  private synchronized void keep(String name, Parsed<T> parsed) {
    if (known.size() >= ROWS_MAX || bytes > BYTES_MAX) {
      known.clear();
      bytes = 0;
    }
    known.put(name, parsed);
    bytes += parsed.row().length;
  }
}
