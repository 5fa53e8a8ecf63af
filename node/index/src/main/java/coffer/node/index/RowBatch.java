package coffer.node.index;

import coffer.node.index.row.RowChanges;
import java.io.IOException;

/** The rows of a backup that are sent next. */
final class RowBatch {
  /** Most bytes of the rows in a batch, unless it has only one. */
  private static final long BYTES = 1L << 20;

  private final SavedIndex.Batches visitor;
  private RowChanges rows = new RowChanges();

  RowBatch(SavedIndex.Batches visitor) {
    this.visitor = visitor;
  }

  /** Sends the rows so far unless this many bytes fit after them. */
  void reserve(long bytes) throws IOException {
    if (rows.bytes() + bytes > BYTES) {
      end();
    }
  }

  void add(byte[] key, byte[] stored) throws IOException {
    reserve((long) key.length + stored.length);
    rows.put(key, stored);
  }

  void end() throws IOException {
    if (!rows.isEmpty()) {
      visitor.accept(rows.encode());
      rows = new RowChanges();
    }
  }
}
