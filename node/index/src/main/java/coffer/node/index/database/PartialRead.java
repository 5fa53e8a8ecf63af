package coffer.node.index.database;

import coffer.node.index.row.IndexView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a read found in memory before it needed one from disk, so that another thread can
 * continue it. They are valid as long as nothing has been written since.
 */
public final class PartialRead {
  private static final int ROWS_MAX = 4;

  private record Row(byte[] key, Optional<byte[]> value) {}

  private final List<Row> rows = new ArrayList<>(ROWS_MAX);
  private @Nullable Object database;
  private long sequence;

  /**
   * Records the lookups in {@code below}, and answers repeated ones.
   *
   * @param database the one that {@code sequence} belongs to
   * @param sequence number of the last write that {@code below} shows
   */
  IndexView over(Object database, long sequence, IndexView below) {
    if (this.database != database || this.sequence != sequence) {
      rows.clear();
      this.database = database;
      this.sequence = sequence;
    }
    return below.lookingUpBy(key -> get(key, below));
  }

  private Optional<byte[]> get(byte[] key, IndexView below) {
    for (var row : rows) {
      if (Arrays.equals(row.key, key)) {
        return row.value;
      }
    }
    var value = below.get(key);
    if (rows.size() < ROWS_MAX) {
      rows.add(new Row(key, value));
    }
    return value;
  }
}
