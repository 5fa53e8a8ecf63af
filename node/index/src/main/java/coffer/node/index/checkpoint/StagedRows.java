package coffer.node.index.checkpoint;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.database.StoppedRows;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A received checkpoint, opened beside the rows that it is to replace. Damage shows as an exception
 * of {@link coffer.node.index.database.RowDamage}, or as a {@link
 * coffer.node.index.log.DamagedLogException}. Blocks.
 */
final class StagedRows implements AutoCloseable {
  private static final long CACHE_BYTES = 8 << 20;
  private static final int PAGE_ROWS = 4_096;

  private final RowCache cache;
  private final IndexRows rows;

  private StagedRows(RowCache cache, IndexRows rows) {
    this.cache = cache;
    this.rows = rows;
  }

  /**
   * Opens the rows under this node's present key.
   *
   * @param key the name of the sender's. Only this one is accepted: rows under an earlier key prove
   *     nothing unless a node that still has no other vouches for them
   */
  static StagedRows open(Path folder, RowKeyring keys, String key) throws IOException {
    if (keys.bindings().size() > 1) {
      followRotation(folder, keys, key);
    }
    var cache = new RowCache(CACHE_BYTES);
    try {
      return new StagedRows(cache, new IndexRows(folder, cache, keys.strictGuard()));
    } catch (RuntimeException unopened) {
      cache.close();
      throw unopened;
    }
  }

  private static void followRotation(Path folder, RowKeyring keys, String key) throws IOException {
    var present = keys.bindings().getFirst();
    try (var rows = new StoppedRows(folder)) {
      var earlier = keys.earlier(key);
      if (earlier.isPresent()) {
        rows.rebind(earlier.get(), present, done -> {});
      }
      // The sender's tables may still have forms of secrets that this node has got rid of.
      rows.replace(RowKeys.KEY_RING, present, (rowKey, value) -> value);
    }
  }

  IndexRows rows() {
    return rows;
  }

  /** Reads every row, which verifies the checksum of its block and its code. */
  static void verify(IndexRows rows) throws IOException {
    for (var next = Optional.of(new byte[0]); next.isPresent(); ) {
      RowSource.requireRunning();
      var from = next.get();
      next = rows.read(view -> verifyPage(view, from));
    }
  }

  /** Returns the key after the page. */
  private static Optional<byte[]> verifyPage(IndexView view, byte[] from) {
    try (var cursor = view.cursorUpTo(RowKeys.end())) {
      cursor.seek(from);
      for (int left = PAGE_ROWS; left > 0 && cursor.valid(); left--, cursor.next()) {
        cursor.value();
      }
      return cursor.valid() ? Optional.of(cursor.key()) : Optional.empty();
    }
  }

  @Override
  public void close() {
    rows.close();
    cache.close();
  }
}
