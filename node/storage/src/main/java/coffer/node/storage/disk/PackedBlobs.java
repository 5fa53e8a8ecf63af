package coffer.node.storage.disk;

import coffer.node.peer.partition.Digest;
import coffer.node.runtime.DiskAccess;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.journal.Journal;
import coffer.node.storage.journal.OpenMode;
import coffer.node.storage.journal.Place;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The store of packed blobs, those below {@link BlobId#FILE_BYTES_MIN}, which share files. Their
 * chunks are written to a journal, where they are durable, and read from there until {@link
 * JournalMover} has copied a full journal file into a RocksDB table and updated the blobs' rows.
 * Safe for use by several threads.
 */
final class PackedBlobs implements AutoCloseable {
  /** Rows that are changed under the lock at once, for about a millisecond. */
  static final int STEP = 256;

  /** The number of records limits the heap and the replay of a start, if blobs are tiny. */
  static final Journal.Limits LIMITS = new Journal.Limits(64 << 20, ChunkLayout.CHUNK_BYTES, 8192);

  private static final long COMPACTED_BYTES_MIN = 64L << 20;
  private static final long COMPACTED_BYTES_MAX = 4L << 30;

  /** Well below what a small disk must get back before it takes objects again. */
  private static final long SCARCE_COMPACTED_BYTES = 4L << 20;

  final JournaledBlobs journaled = new JournaledBlobs();

  private final DeletedRecords deleted;
  private final Journal journal;
  private final JournalBackpressure room;

  /** Bytes deleted since the last compaction; unknown at start, so the maximum is assumed. */
  private long deletedBytes = COMPACTED_BYTES_MAX;

  private volatile long lastMove;

  /**
   * @param folder of the journal
   * @param onFull called when a journal file has become full
   */
  PackedBlobs(Path folder, ChunkDatabase db, DiskAccess access, Runnable onFull, OpenMode mode)
      throws IOException, RocksDBException {
    deleted = new DeletedRecords(folder.resolveSibling("deleted"));
    journal =
        Journal.open(
            folder,
            access,
            LIMITS,
            mode,
            mode == OpenMode.READ ? 0 : PackedTables.highestNumber(db),
            (place, head) -> replay(db, place, JournaledBlob.Head.of(head)),
            onFull);
    room = new JournalBackpressure(journal);
    if (mode != OpenMode.READ) {
      deleted.keepOnly(journal.full());
    }
    // Records may not have been synced before the restart, but are now.
    journaled.all().stream().filter(JournaledBlob::allThere).forEach(this::setWhole);
  }

  private void replay(ChunkDatabase db, Place place, JournaledBlob.Head head) throws IOException {
    if (deleted.has(head.blob(), place)) {
      return;
    }
    try {
      var blob = journaled.get(head.blob());
      if (head.chunk() == 0 || blob == null) {
        blob =
            head.chunk() == 0 ? new JournaledBlob(head.blob(), head.chunks()) : restore(db, head);
        journaled.put(blob, PackedRows.entry(db, blob.id()));
      }
      blob.placed(head.chunk(), place);
    } catch (RocksDBException failed) {
      throw new IOException(failed);
    }
  }

  /**
   * Restores a blob whose first chunks were moved to tables; one that was deleted since stays
   * incomplete.
   */
  private static JournaledBlob restore(ChunkDatabase db, JournaledBlob.Head head)
      throws RocksDBException {
    var row = PackedRows.findUnlessDamaged(db, head.blob());
    // A salvaged row knows only the chunks that are in tables.
    return row != null && row.chunks() <= head.chunks()
        ? new JournaledBlob(head.blob(), head.chunks(), row)
        : new JournaledBlob(head.blob(), head.chunks());
  }

  /**
   * Appends a chunk, and returns the position of its record.
   *
   * @throws ChunkStoreException {@link Kind#MISSING} when the blob was deleted since its first
   *     chunk, {@link Kind#BUSY} when too many files wait to be moved
   */
  Place append(ChunkDatabase db, JournaledBlob blob, int chunk, byte[] bytes, int length)
      throws IOException {
    room.await();
    var head = JournaledBlob.head(blob.id(), chunk, blob.chunks());
    var record = journal.append(head, bytes, length, place -> placed(db, blob, chunk, place));
    requireNotDeleted(blob);
    return record;
  }

  private synchronized void placed(ChunkDatabase db, JournaledBlob blob, int chunk, Place place) {
    if (chunk == 0) {
      blob.begin();
      var replaced = journaled.get(blob.id());
      try {
        journaled.put(blob, PackedRows.entry(db, blob.id()));
      } catch (RocksDBException failed) {
        throw ChunkStoreException.of(failed);
      }
      if (replaced != null) {
        replaced.deleted();
      }
    }
    if (!blob.isDeleted()) {
      blob.placed(chunk, place);
    }
  }

  private synchronized void requireNotDeleted(JournaledBlob blob) {
    if (blob.isDeleted()) {
      throw new ChunkStoreException(
          Kind.MISSING, "blob " + blob.id() + " was deleted while it was written");
    }
  }

  /**
   * Makes the blob durable and complete.
   *
   * @param last the record of its last chunk. It is flushed even if the chunk is in a table by now,
   *     because the row that points there may not be durable yet.
   */
  void finish(JournaledBlob blob, Place last) throws IOException {
    journal.flush(last);
    setWhole(blob);
  }

  /** As {@link #finish}, but returns false instead of waiting for another thread's sync. */
  boolean finishIfFree(JournaledBlob blob, Place last) throws IOException {
    if (!journal.flushIfFree(last)) {
      return false;
    }
    setWhole(blob);
    return true;
  }

  /** The length of the chunks in those of the records that a power cut cannot take any more. */
  long flushedBytes(List<Place> records) {
    long bytes = 0;
    for (var record : records) {
      bytes += journal.wasFlushed(record) ? record.bodyBytes() : 0;
    }
    return bytes;
  }

  private synchronized void setWhole(JournaledBlob blob) {
    requireNotDeleted(blob);
    blob.whole();
    journaled.changed(blob);
  }

  /** Reads one chunk; null when there is none. */
  byte @Nullable [] read(ChunkDatabase db, BlobId id, int chunk, ChunkReading how)
      throws IOException, RocksDBException {
    // A chunk may be moved between the two lookups; then the next iteration finds it.
    while (true) {
      Place place = null;
      long file = 0;
      synchronized (this) {
        var blob = journaled.get(id);
        if (blob != null) {
          place = blob.place(chunk);
          file = blob.file(chunk);
        }
      }
      if (place != null) {
        var found = how.of(journal, place);
        if (found != null) {
          return found;
        }
      } else {
        var row = file != 0 ? null : db.rocks.get(db.rows, id.bytes());
        var number = row == null ? file : PackedRow.of(row).file(chunk);
        var found = number == 0 ? null : PackedTables.read(db, number, id, chunk, how);
        if (found != null || !isElsewhere(db, id, chunk, number)) {
          return found;
        }
      }
    }
  }

  /** Whether a chunk that was not found in that table has been moved to another. */
  private boolean isElsewhere(ChunkDatabase db, BlobId id, int chunk, long number)
      throws RocksDBException {
    synchronized (this) {
      var blob = journaled.get(id);
      if (blob != null) {
        return blob.place(chunk) != null || blob.file(chunk) != number;
      }
    }
    var row = db.rocks.get(db.rows, id.bytes());
    return row != null && PackedRow.of(row).file(chunk) != number;
  }

  /** Number of the blob's chunks if it is complete here, else 0. */
  int held(ChunkDatabase db, BlobId id) throws RocksDBException {
    synchronized (this) {
      var blob = journaled.get(id);
      if (blob != null) {
        return blob.isWhole() ? blob.chunks() : 0;
      }
    }
    var row = PackedRows.find(db, id);
    return row == null ? 0 : row.wholeChunks();
  }

  /** The digests of all lanes, with each packed blob counted once. */
  synchronized List<Digest> digests(ChunkDatabase db) {
    var stored = db.catalogue().digests();
    var more = journaled.tally.digests();
    return IntStream.range(0, stored.size())
        .mapToObj(at -> stored.get(at).plus(more.get(at)))
        .toList();
  }

  /**
   * Not synced: the quarantine takes a blob whose deletion was lost in a crash. The bytes count at
   * the end, since a compaction that began halfway would pass over tables that are about to empty.
   */
  void delete(ChunkDatabase db, List<BlobId> ids) throws RocksDBException {
    long bytes = 0;
    try {
      for (var id : ids) {
        bytes += deleteRow(db, id);
      }
    } finally {
      synchronized (this) {
        deletedBytes += bytes;
      }
    }
  }

  private synchronized long deleteRow(ChunkDatabase db, BlobId id) throws RocksDBException {
    var blob = journaled.get(id);
    if (blob != null) {
      journaled.remove(id);
      blob.deleted();
      deleted.add(blob);
    }
    return PackedRows.delete(db, id);
  }

  /** Gives rows from before the catalogue their entries. */
  synchronized void enter(ChunkDatabase db, List<BlobId> blobs) throws RocksDBException {
    PackedRows.enter(db, blobs);
  }

  /** Gives tables from before the catalogue their size. */
  void enterTables(ChunkDatabase db) throws RocksDBException {
    for (var table : PackedTables.sizes(db).entrySet()) {
      synchronized (this) {
        var usage = db.catalogue().usage(table.getKey());
        if (usage.written() == 0) {
          written(db, usage.table(), Math.max(table.getValue(), usage.live()));
        }
      }
    }
  }

  /** Notes the weight of a new table. */
  synchronized void written(ChunkDatabase db, long table, long weight) throws RocksDBException {
    db.catalogue().written(table, weight);
  }

  /** As {@link Journal#startEmptyFile}; returns the number of files that now wait to be moved. */
  int startEmptyFile() throws IOException {
    journal.startEmptyFile();
    return journal.full().size();
  }

  /** Ends the current journal file if most of its chunks were deleted; returns whether it did. */
  boolean endFileIfMostlyDeleted() throws IOException {
    boolean mostlyDeleted = journal.currentRecords() > 2 * chunksIn(journal.currentFile()).size();
    if (mostlyDeleted) {
      journal.startEmptyFile();
    }
    return mostlyDeleted;
  }

  /** The journal files that wait to be moved, oldest first. */
  List<Long> fullFiles() {
    return journal.full();
  }

  /** Releases a journal file whose blobs are settled and synced. */
  void retire(long number) throws IOException {
    journal.retire(number);
    room.released();
    deleted.drop(number);
  }

  /** The throttle for writing a table, which is off while more than one full journal file waits. */
  CompactionThrottle pace() {
    return new CompactionThrottle(
        () -> journal.full().size() > 1, System::nanoTime, CompactionThrottle.Rest.THREAD);
  }

  /** The live chunks in a journal file. */
  synchronized Map<PackedTables.Chunk, Place> chunksIn(long number) {
    var chunks = new HashMap<PackedTables.Chunk, Place>();
    for (var blob : journaled.all()) {
      for (int chunk : blob.chunksIn(number)) {
        chunks.put(
            new PackedTables.Chunk(blob.id(), chunk), Objects.requireNonNull(blob.place(chunk)));
      }
    }
    return chunks;
  }

  /**
   * Reads a chunk to be moved; null when it was deleted meanwhile. Takes no lock, for which the
   * mover would queue behind all writers.
   */
  @Nullable ByteBuffer readJournaled(BlobId id, Place place, ByteBuffer into) throws IOException {
    return journaled.entry(id) == null ? null : journal.readChecked(place, into);
  }

  /** Writes the rows of blobs whose chunks in a journal file are in its table now, or lost. */
  synchronized void settle(
      ChunkDatabase db, long number, List<BlobId> ids, Set<PackedTables.Chunk> lost)
      throws RocksDBException {
    var rows = new HashMap<BlobId, PackedRow>();
    for (var id : ids) {
      var blob = journaled.get(id);
      if (blob != null && blob.chunksIn(number).length > 0) {
        rows.put(id, blob.rowAfter(number, lost));
      }
    }
    putMoved(db, rows, () -> rows.forEach((id, row) -> journaled.moved(id, number, row)));
  }

  private void putMoved(ChunkDatabase db, Map<BlobId, PackedRow> rows, Runnable alongside)
      throws RocksDBException {
    PackedRows.put(db, rows, alongside);
    lastMove = db.rocks.getLatestSequenceNumber();
  }

  /** RocksDB's sequence number after the last change that pointed a row to another table. */
  long lastMove() {
    return lastMove;
  }

  /** As {@link Journal#hasFailed}. */
  boolean hasFailed() {
    return journal.hasFailed();
  }

  /** As {@link Journal#leaveDeletedFile}. */
  void leaveDeletedFile() throws IOException {
    journal.leaveDeletedFile();
  }

  /** As {@link Journal#unreadableFile}. */
  Optional<Path> unreadableFile(long number) {
    return journal.unreadableFile(number);
  }

  /** The tables with chunks of blobs that are still in the journal in part. */
  synchronized Set<Long> pinned() {
    return journaled.all().stream()
        .flatMapToLong(blob -> Arrays.stream(blob.files()))
        .boxed()
        .collect(Collectors.toSet());
  }

  /**
   * Updates rows after chunks were copied to another table. Rows that have changed since are left
   * alone.
   *
   * @param copied the previous table of each chunk
   * @param number of the new table
   */
  synchronized void exchange(
      ChunkDatabase db, List<Map.Entry<PackedTables.Chunk, Long>> copied, long number)
      throws RocksDBException {
    var rows = new HashMap<BlobId, PackedRow>();
    for (var copy : copied) {
      var blob = copy.getKey().blob();
      var row = rows.containsKey(blob) ? rows.get(blob) : PackedRows.find(db, blob);
      if (row != null) {
        rows.put(blob, row.moved(copy.getKey().number(), copy.getValue(), number));
      }
    }
    putMoved(db, rows, () -> {});
  }

  /** Whether enough was deleted since the last compaction to look for garbage. */
  synchronized boolean compactionIsDue(ChunkDatabase db, boolean scarce) throws RocksDBException {
    var due =
        deletedBytes >= (scarce ? SCARCE_COMPACTED_BYTES : COMPACTED_BYTES_MAX)
            || (deletedBytes >= COMPACTED_BYTES_MIN
                && deletedBytes
                    >= db.rocks.getLongProperty(db.gathered, "rocksdb.live-sst-files-size") / 50);
    if (due) {
      deletedBytes = 0;
    }
    return due;
  }

  @Override
  public void close() throws IOException {
    journal.close();
  }
}
