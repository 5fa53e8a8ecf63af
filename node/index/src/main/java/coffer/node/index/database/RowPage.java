package coffer.node.index.database;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.rocksdb.RocksDB;

/**
 * One step of a walk over rows. Each has a snapshot of its own, so that the walk holds back no
 * compaction.
 *
 * @param next the key at which the walk goes on; empty at its end
 */
record RowPage<T>(List<T> found, Optional<byte[]> next) {
  /**
   * @param end exclusive
   * @param rows limit of the rows that are read
   */
  static <T> RowPage<T> of(
      RocksDB rocks,
      RowGuard guard,
      byte[] from,
      byte[] end,
      int rows,
      BiFunction<IndexView, RowCursor, Optional<T>> reader) {
    return RocksView.uncached(
        rocks,
        guard,
        view -> {
          var found = new ArrayList<T>();
          try (var cursor = view.cursorUpTo(end)) {
            cursor.seek(from);
            for (int left = rows; left > 0 && cursor.valid(); left--) {
              reader.apply(view, cursor).ifPresent(found::add);
              cursor.next();
            }
            return new RowPage<>(
                found, cursor.valid() ? Optional.of(cursor.key()) : Optional.empty());
          }
        });
  }
}
