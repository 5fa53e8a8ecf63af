package coffer.node.storage.catalogue;

import static coffer.node.storage.catalogue.CatalogueLayout.ENTRY;
import static coffer.node.storage.catalogue.CatalogueLayout.PROGRESS;
import static coffer.node.storage.catalogue.CatalogueLayout.SHELVED;
import static coffer.node.storage.catalogue.CatalogueLayout.STAMP;
import static coffer.node.storage.catalogue.CatalogueLayout.SUM;
import static coffer.node.storage.catalogue.CatalogueLayout.TABLE;
import static coffer.node.storage.catalogue.CatalogueLayout.key;
import static coffer.node.storage.catalogue.CatalogueLayout.value;

import coffer.node.peer.partition.Catalogue.Totals;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.file.FolderStamp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The catalogue in a column family of the chunk store's database; see {@link CatalogueLayout}. An
 * entry and the sum of its partition change in one write, so they agree after any crash. Nothing is
 * synced here. Safe for use by several threads, with one at a time for each blob and each table.
 * Must not be used after the database is closed.
 */
public final class CatalogueRows {
  private final RocksDB rocks;
  private final ColumnFamilyHandle family;
  private final WriteOptions unsynced;
  private final Tally tally = new Tally();
  private volatile BuildStage stage = BuildStage.FIRST;
  private volatile boolean damaged;

  /** Reads the sums; damage to them shows as {@link #isDamaged}. */
  public CatalogueRows(RocksDB rocks, ColumnFamilyHandle family, WriteOptions unsynced)
      throws RocksDBException {
    this.rocks = rocks;
    this.family = family;
    this.unsynced = unsynced;
    try {
      for (var row : scan(key(SUM), key(SUM + 1), Partitions.COUNT, Map::entry)) {
        tally.add(CatalogueLayout.numberOf(row.getKey()), CatalogueLayout.sum(row.getValue()));
      }
      var saved = get(key(PROGRESS));
      stage = saved == null ? BuildStage.FIRST : CatalogueLayout.stage(saved);
    } catch (RocksDBException failed) {
      if (!damaged) {
        throw failed;
      }
    }
  }

  /** Whether a read has met damage; then the catalogue must be discarded. */
  public boolean isDamaged() {
    return damaged;
  }

  public boolean isComplete() {
    return !damaged && stage instanceof BuildStage.Complete;
  }

  public boolean isEmpty() throws RocksDBException {
    return !damaged && scan(key(PROGRESS), key(ENTRY + 1), 1, Map::entry).isEmpty();
  }

  public BuildStage stage() {
    return stage;
  }

  /** Saves the stage, which no crash keeps without the changes before it. */
  public void reached(BuildStage next) throws RocksDBException {
    rocks.put(family, unsynced, key(PROGRESS), value(next));
    stage = next;
  }

  /**
   * The totals with those of entries that are kept elsewhere. Never waits for the disk.
   *
   * @param elsewhere loses its entries to this catalogue only in {@link
   *     CatalogueChange#write(Runnable)}, so that none is counted twice or missed
   */
  public Totals totalsWith(Tally elsewhere) {
    synchronized (tally) {
      var here = tally.totals();
      var more = elsewhere.totals();
      return new Totals(
          Math.max(0, here.blobs() + more.blobs()),
          Math.max(0, here.storedBytes() + more.storedBytes()));
    }
  }

  public synchronized List<Digest> digests() {
    return tally.digests();
  }

  public @Nullable Entry find(BlobId blob) throws RocksDBException {
    var key = CatalogueLayout.entryKey(Entry.partitionOf(blob), blob);
    var value = get(key);
    return value == null ? null : CatalogueLayout.entry(key, value);
  }

  /** The next entries of a partition, by id. */
  public List<Entry> page(int partition, Optional<BlobId> after, int limit)
      throws RocksDBException {
    var from =
        after
            .map(blob -> CatalogueLayout.after(CatalogueLayout.entryKey(partition, blob)))
            .orElse(key(ENTRY, partition));
    return scan(from, key(ENTRY, partition + 1), limit, CatalogueLayout::entry);
  }

  /** The entries of all pieces of a blob. */
  public List<Entry> pieces(BlobId blob) throws RocksDBException {
    var from = CatalogueLayout.entryKey(Entry.partitionOf(blob), blob);
    var end = CatalogueLayout.after(from);
    end[from.length] = -1;
    return scan(from, end, Integer.MAX_VALUE, CatalogueLayout::entry);
  }

  /** The next entries of blobs that are not packed, by shelf and id. */
  public List<Entry> shelved(Optional<BlobId> after, int limit) throws RocksDBException {
    return scan(from(after, Shelf.TABLES), key(SHELVED + 1), limit, CatalogueLayout::entry);
  }

  /** The next entries of one shelf, by id. */
  public List<Entry> shelved(Shelf shelf, Optional<BlobId> after, int limit)
      throws RocksDBException {
    var end = key(SHELVED, shelf.number() + 1);
    return scan(from(after, shelf), end, limit, CatalogueLayout::entry);
  }

  private static byte[] from(Optional<BlobId> after, Shelf first) {
    return after
        .map(blob -> CatalogueLayout.after(CatalogueLayout.shelvedKey(blob)))
        .orElse(key(SHELVED, first.number()));
  }

  /** Whether the folder had this stamp at its last audit, and no entry has changed since. */
  public boolean isAudited(Shelf shelf, FolderStamp stamp) throws RocksDBException {
    return Arrays.equals(get(key(STAMP, shelf.number())), value(stamp));
  }

  /** The present stamp of a folder. */
  public interface Stamping {
    Optional<FolderStamp> now() throws IOException;
  }

  /**
   * Notes that a folder agrees with its entries, unless it has changed since {@code before}. A file
   * changes before its entry does, which removes the note; so the note never outlives a change of
   * an entry, not even if a power cut undoes that of the folder.
   */
  public synchronized void audited(Shelf shelf, FolderStamp before, Stamping folder)
      throws IOException, RocksDBException {
    if (folder.now().equals(Optional.of(before))) {
      rocks.put(family, unsynced, key(STAMP, shelf.number()), value(before));
    }
  }

  public TableUsage usage(long table) throws RocksDBException {
    var key = CatalogueLayout.tableKey(table);
    var value = get(key);
    return value == null ? new TableUsage(table, 0, 0) : CatalogueLayout.usage(key, value);
  }

  /** The next tables of packed blobs, by number. */
  public List<TableUsage> tables(long from, int limit) throws RocksDBException {
    return scan(CatalogueLayout.tableKey(from), key(TABLE + 1), limit, CatalogueLayout::usage);
  }

  /** Notes the weight of all chunks of a table. */
  public void written(long table, long weight) throws RocksDBException {
    // An empty table must still count as one that is less than half alive.
    var usage = new TableUsage(table, Math.max(1, weight), usage(table).live());
    rocks.put(family, unsynced, CatalogueLayout.tableKey(table), value(usage));
  }

  public void dropped(long table) throws RocksDBException {
    rocks.delete(family, unsynced, CatalogueLayout.tableKey(table));
  }

  /** Begins a change, which adds its rows to a batch that may have others of the same database. */
  public CatalogueChange change(WriteBatch batch) {
    return new CatalogueChange(this, family, batch);
  }

  /** Writes a batch together with the sums that it changes. */
  synchronized void write(WriteBatch batch, Map<Integer, Sum> more, Runnable alongside)
      throws RocksDBException {
    for (var sum : more.entrySet()) {
      int partition = sum.getKey();
      batch.put(family, key(SUM, partition), value(tally.of(partition).plus(sum.getValue())));
    }
    rocks.write(unsynced, batch);
    synchronized (tally) {
      more.forEach(tally::add);
      alongside.run();
    }
  }

  private byte @Nullable [] get(byte[] key) throws RocksDBException {
    try {
      return rocks.get(family, key);
    } catch (RocksDBException failed) {
      throw noted(failed);
    }
  }

  /** The upper bound keeps the iterator from running through the deleted rows beyond it. */
  private <T> List<T> scan(byte[] from, byte[] end, int limit, BiFunction<byte[], byte[], T> decode)
      throws RocksDBException {
    var found = new ArrayList<T>();
    try (var bound = new Slice(end);
        var options = new ReadOptions().setIterateUpperBound(bound);
        var rows = rocks.newIterator(family, options)) {
      for (rows.seek(from); found.size() < limit && rows.isValid(); rows.next()) {
        found.add(decode.apply(rows.key(), rows.value()));
      }
      rows.status();
      return found;
    } catch (RocksDBException failed) {
      throw noted(failed);
    }
  }

  private RocksDBException noted(RocksDBException failed) {
    if (ChunkStoreException.isDamage(failed)) {
      damaged = true;
    }
    return failed;
  }
}
