package coffer.node.blob.disk;

import coffer.node.blob.BlobId;
import coffer.node.blob.ChunkStoreException;
import coffer.node.blob.ChunkStoreException.Kind;
import coffer.node.journal.DamagedJournalException;
import coffer.node.journal.Journal;
import coffer.node.journal.Place;
import coffer.node.mark.Watermark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of packed blobs, those below {@link BlobId#FILE_BYTES_MIN}, which share files. Their
 * chunks are written to a journal, where they are durable, and read from there until {@link
 * #moveOne} has copied a full journal file into a RocksDB table and updated the blobs' rows. Safe
 * for use by several threads.
 */
final class PackedBlobs implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PackedBlobs.class);
  private static final Journal.Limits LIMITS =
      new Journal.Limits(64 << 20, ChunkLayout.CHUNK_BYTES);

  private static final long COMPACTED_BYTES_MIN = 64L << 20;
  private static final long COMPACTED_BYTES_MAX = 4L << 30;

  private final Map<BlobId, JournaledBlob> journaled = new HashMap<>();

  private final Watermark watermark;
  private final DeletedRecords deleted;
  private final Journal journal;
  private final JournalBackpressure room;

  /** Bytes deleted since the last compaction; unknown at start, so the maximum is assumed. */
  private long deletedBytes = COMPACTED_BYTES_MAX;

  private PackedBlobs(Path folder, ChunkDatabase db, Runnable onFull, Watermark watermark)
      throws IOException, RocksDBException {
    this.watermark = watermark;
    deleted = new DeletedRecords(folder.resolveSibling("deleted"));
    journal =
        Journal.open(
            folder,
            LIMITS,
            PackedTables.highestNumber(db),
            (place, head) -> replay(db, place, JournaledBlob.Head.of(head)),
            onFull);
    room = new JournalBackpressure(journal);
    deleted.keepOnly(journal.full());
    // Records may not have been synced before the restart, but are now.
    journaled.values().stream().filter(JournaledBlob::allThere).forEach(JournaledBlob::whole);
  }

  /**
   * @param folder of the journal
   * @param onFull called when {@link #moveOne} has work to do
   * @param watermark of RocksDB
   */
  static PackedBlobs open(Path folder, ChunkDatabase db, Runnable onFull, Watermark watermark)
      throws IOException, RocksDBException {
    return new PackedBlobs(folder, db, onFull, watermark);
  }

  private void replay(ChunkDatabase db, Place place, JournaledBlob.Head head) throws IOException {
    if (deleted.has(head.blob(), place)) {
      return;
    }
    var blob = journaled.get(head.blob());
    if (head.chunk() == 0) {
      blob = new JournaledBlob(head.blob(), head.chunks());
    } else if (blob == null) {
      blob = restore(db, head);
    }
    blob.placed(head.chunk(), place);
    journaled.put(head.blob(), blob);
  }

  /**
   * Restores a blob whose first chunks were moved to tables; one that was deleted since stays
   * incomplete.
   */
  private static JournaledBlob restore(ChunkDatabase db, JournaledBlob.Head head)
      throws IOException {
    try {
      var row = db.rocks.get(db.rows, head.blob().bytes());
      return row != null && PackedRow.of(row).chunks() == head.chunks()
          ? new JournaledBlob(head.blob(), PackedRow.of(row))
          : new JournaledBlob(head.blob(), head.chunks());
    } catch (RocksDBException failed) {
      throw new IOException(failed);
    }
  }

  /**
   * Appends a chunk.
   *
   * @throws ChunkStoreException {@link Kind#MISSING} when the blob was deleted since its first
   *     chunk, {@link Kind#BUSY} when too many files wait to be moved
   */
  void append(JournaledBlob blob, int chunk, byte[] bytes, int length) throws IOException {
    room.await();
    var head = JournaledBlob.head(blob.id(), chunk, blob.chunks());
    journal.append(head, bytes, length, place -> placed(blob, chunk, place));
    requireNotDeleted(blob);
  }

  private synchronized void placed(JournaledBlob blob, int chunk, Place place) {
    if (chunk == 0) {
      var replaced = journaled.put(blob.id(), blob);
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

  /** Makes the blob durable and complete. */
  void finish(JournaledBlob blob) throws IOException {
    var last = last(blob);
    if (last != null) {
      journal.flush(last);
    }
    setWhole(blob);
  }

  /** As {@link #finish}, but returns false instead of waiting for another thread's sync. */
  boolean finishIfFree(JournaledBlob blob) throws IOException {
    var last = last(blob);
    if (last != null && !journal.flushIfFree(last)) {
      return false;
    }
    setWhole(blob);
    return true;
  }

  private synchronized @Nullable Place last(JournaledBlob blob) {
    return blob.last();
  }

  private synchronized void setWhole(JournaledBlob blob) {
    requireNotDeleted(blob);
    blob.whole();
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
    var row = db.rocks.get(db.rows, id.bytes());
    return row == null ? 0 : PackedRow.of(row).wholeChunks();
  }

  /**
   * Adds every blob with chunks in the journal to {@code found}, with the result of {@link #held}.
   */
  synchronized void addJournaled(Map<BlobId, Integer> found) {
    journaled.forEach((id, blob) -> found.put(id, blob.isWhole() ? blob.chunks() : 0));
  }

  /** Not synced: the quarantine takes a blob whose deletion was lost in a crash. */
  void delete(ChunkDatabase db, BlobId id) throws RocksDBException {
    synchronized (this) {
      var blob = journaled.remove(id);
      if (blob != null) {
        blob.deleted();
        deleted.add(blob);
      }
      var row = db.rocks.get(db.rows, id.bytes());
      if (row == null) {
        return;
      }
      try (var batch = new WriteBatch()) {
        deletedBytes += PackedRow.of(row).bytesThere();
        batch.delete(db.rows, id.bytes());
        db.rocks.write(db.unsynced, batch);
      }
    }
  }

  /**
   * Moves the oldest full journal file to a table.
   *
   * @param pending the folder for table files before they are ingested
   * @return whether there was one
   */
  boolean moveOne(ChunkDatabase db, Path pending) throws IOException, RocksDBException {
    var full = journal.full();
    if (full.isEmpty()) {
      return false;
    }
    long number = full.getFirst();
    var lost = new HashSet<PackedTables.Chunk>();
    var chunks = chunksIn(number);
    PackedTables.write(
        db, pending, number, chunks, pace(), (chunk, into) -> body(chunk, into, lost));
    chunks.removeAll(lost);
    settle(db, number, chunks);
    journal.retire(number);
    room.released();
    deleted.drop(number);
    return true;
  }

  /** The throttle for writing a table, which is off while more than one full journal file waits. */
  CompactionThrottle pace() {
    return new CompactionThrottle(
        () -> journal.full().size() > 1, System::nanoTime, CompactionThrottle.Rest.THREAD);
  }

  /** The live chunks in a journal file. */
  private synchronized List<PackedTables.Chunk> chunksIn(long number) {
    var chunks = new ArrayList<PackedTables.Chunk>();
    for (var blob : journaled.values()) {
      for (int chunk : blob.chunksIn(number)) {
        chunks.add(new PackedTables.Chunk(blob.id(), chunk));
      }
    }
    return chunks;
  }

  /**
   * Reads a chunk to be moved; null when it was deleted meanwhile or is damaged, which adds it to
   * {@code lost}.
   */
  private @Nullable ByteBuffer body(
      PackedTables.Chunk chunk, ByteBuffer into, Set<PackedTables.Chunk> lost) throws IOException {
    Place place;
    synchronized (this) {
      var blob = journaled.get(chunk.blob());
      place = blob == null ? null : blob.place(chunk.number());
    }
    try {
      var body = place == null ? null : journal.readChecked(place, into);
      if (body == null) {
        lost.add(chunk);
      }
      return body;
    } catch (DamagedJournalException damaged) {
      LOG.error("lost chunk {} of blob {}: {}", chunk.number(), chunk.blob(), damaged.getMessage());
      lost.add(chunk);
      return null;
    }
  }

  private synchronized void settle(ChunkDatabase db, long number, List<PackedTables.Chunk> moved)
      throws IOException, RocksDBException {
    var byBlob =
        moved.stream()
            .collect(
                Collectors.groupingBy(
                    PackedTables.Chunk::blob,
                    Collectors.mapping(PackedTables.Chunk::number, Collectors.toSet())));
    var rows = new HashMap<BlobId, PackedRow>();
    for (var blob : journaled.values()) {
      if (blob.chunksIn(number).length > 0) {
        rows.put(blob.id(), blob.rowAfter(byBlob.getOrDefault(blob.id(), Set.of()), number));
      }
    }
    write(db, rows);
    rows.forEach(
        (id, row) ->
            journaled.computeIfPresent(
                id,
                (same, blob) -> {
                  blob.moved(number, row);
                  return blob.isSettled() ? null : blob;
                }));
  }

  /** Writes the rows synced, since the data that they replace is about to be deleted. */
  private void write(ChunkDatabase db, Map<BlobId, PackedRow> rows)
      throws IOException, RocksDBException {
    var before = db.rocks.getLatestSequenceNumber();
    try (var batch = new WriteBatch()) {
      for (var row : rows.entrySet()) {
        batch.put(db.rows, row.getKey().bytes(), row.getValue().bytes());
      }
      db.rocks.write(db.synced, batch);
      watermark.advance(before + batch.count());
    }
  }

  /** The tables with chunks of blobs that are still in the journal in part. */
  synchronized Set<Long> pinned() {
    return journaled.values().stream()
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
  synchronized void exchange(ChunkDatabase db, Map<PackedTables.Chunk, Long> copied, long number)
      throws IOException, RocksDBException {
    var rows = new HashMap<BlobId, PackedRow>();
    for (var copy : copied.entrySet()) {
      var blob = copy.getKey().blob();
      var row = rows.get(blob);
      var stored = row == null ? db.rocks.get(db.rows, blob.bytes()) : row.bytes();
      if (stored != null) {
        rows.put(blob, PackedRow.of(stored).moved(copy.getKey().number(), copy.getValue(), number));
      }
    }
    write(db, rows);
  }

  /**
   * Whether enough was deleted since the last compaction to look for garbage.
   *
   * @param storedBytes of all tables
   */
  synchronized boolean compactionIsDue(long storedBytes) {
    var due =
        deletedBytes >= Math.clamp(storedBytes / 50, COMPACTED_BYTES_MIN, COMPACTED_BYTES_MAX);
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
