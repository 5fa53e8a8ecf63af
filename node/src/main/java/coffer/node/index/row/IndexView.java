package coffer.node.index.row;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A snapshot of one group's rows, for decisions and reads. */
public interface IndexView {

  Optional<byte[]> get(byte[] key);

  /** Opens a cursor over all rows; the caller closes it. */
  RowCursor cursor();

  /** Visits keys and values of the rows with a prefix, and returns their number. */
  default int forEach(byte[] prefix, BiConsumer<byte[], byte[]> visitor) {
    int count = 0;
    try (var cursor = cursor()) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        visitor.accept(cursor.key(), cursor.value());
        count++;
      }
    }
    return count;
  }

  /** The same rows, with point lookups replaced by {@code get}. */
  default IndexView lookingUpBy(Function<byte[], Optional<byte[]>> get) {
    var below = this;
    return new IndexView() {
      @Override
      public Optional<byte[]> get(byte[] key) {
        return get.apply(key);
      }

      @Override
      public RowCursor cursor() {
        return below.cursor();
      }
    };
  }
}
