package coffer.node.storage.catalogue;

import coffer.node.storage.BlobId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Changes of {@link CatalogueRows} that are written at once. For one thread. */
public final class CatalogueChange {
  private final CatalogueRows rows;
  private final ColumnFamilyHandle family;
  private final WriteBatch batch;
  private final Map<Integer, Sum> sums = new HashMap<>();
  private final Map<Long, Long> live = new HashMap<>();

  CatalogueChange(CatalogueRows rows, ColumnFamilyHandle family, WriteBatch batch) {
    this.rows = rows;
    this.family = family;
    this.batch = batch;
  }

  /**
   * Replaces the entry of a blob; null stands for none.
   *
   * @param before what is stored now
   */
  public void replace(BlobId blob, @Nullable Entry before, @Nullable Entry after)
      throws RocksDBException {
    if (Objects.equals(before, after)) {
      return;
    }
    int partition = Entry.partitionOf(blob);
    set(CatalogueLayout.entryKey(partition, blob), after);
    if (blob.lane() != BlobId.Lane.PACKED) {
      set(CatalogueLayout.shelvedKey(blob), after);
      batch.delete(family, CatalogueLayout.key(CatalogueLayout.STAMP, Shelf.of(blob).number()));
    }
    if (before != null) {
      sums.merge(partition, Sum.of(before).negated(), Sum::plus);
    }
    if (after != null) {
      sums.merge(partition, Sum.of(after), Sum::plus);
    }
  }

  private void set(byte[] key, @Nullable Entry entry) throws RocksDBException {
    if (entry == null) {
      batch.delete(family, key);
    } else {
      batch.put(family, key, CatalogueLayout.value(entry));
    }
  }

  /** Adds to {@link TableUsage#live}, or takes from it. */
  public void use(long table, long weight) {
    live.merge(table, weight, Long::sum);
  }

  /** Writes the batch, unsynced. */
  public void write() throws RocksDBException {
    write(() -> {});
  }

  /**
   * Writes the batch, unsynced, unless it is empty.
   *
   * @param alongside runs after that write, in one step with the change of the totals. It must only
   *     change memory.
   */
  public void write(Runnable alongside) throws RocksDBException {
    for (var more : live.entrySet()) {
      var before = rows.usage(more.getKey());
      var after = new TableUsage(before.table(), before.written(), before.live() + more.getValue());
      batch.put(family, CatalogueLayout.tableKey(after.table()), CatalogueLayout.value(after));
    }
    if (batch.count() > 0) {
      rows.write(batch, sums, alongside);
    }
  }
}
