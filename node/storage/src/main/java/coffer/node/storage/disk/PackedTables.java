package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.catalogue.TableUsage;
import coffer.node.storage.journal.Journal;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.SstFileWriter;

/**
 * The RocksDB tables that packed blobs share. A table has the number of the journal file that it
 * was made from, or one from {@link #COMPACTED_FROM} on if a compaction made it. Keys begin with
 * that number, so that tables never overlap, RocksDB does not compact them, and deleting one leaves
 * nothing behind.
 */
final class PackedTables {
  static final long COMPACTED_FROM = 1L << 62;

  private static final Comparator<Chunk> ORDER =
      Comparator.comparing(Chunk::blob, BlobId.ORDER).thenComparingInt(Chunk::number);

  /** A chunk of a blob. */
  record Chunk(BlobId blob, int number) {}

  /** The source of a table's chunks. */
  interface Bodies {
    /**
     * Returns a chunk's content, valid until the next call; null to leave the chunk out.
     *
     * @param into off-heap buffer for a journal record, which must contain the result
     */
    @Nullable ByteBuffer of(Chunk chunk, ByteBuffer into) throws IOException, RocksDBException;
  }

  private PackedTables() {}

  static byte @Nullable [] read(
      ChunkDatabase db, long table, BlobId blob, int chunk, ChunkReading how)
      throws RocksDBException {
    return how.of(db, db.gathered, ChunkLayout.packedKey(table, blob, chunk));
  }

  /**
   * Writes a table; replaces one of the same number that a crash may have left.
   *
   * @param pending the folder for the file before it is ingested
   * @return the weight of its chunks; see {@link TableUsage}
   */
  static long write(
      ChunkDatabase db,
      Path pending,
      long table,
      List<Chunk> chunks,
      CompactionThrottle pace,
      Bodies bodies)
      throws IOException, RocksDBException {
    drop(db, table);
    var file = pending.resolve("gathered-" + table + ".sst");
    long weight = 0;
    try (var memory = Arena.ofConfined();
        var writer = new SstFileWriter(db.sharedTables, db.tableOptions)) {
      var key = memory.allocate(ChunkLayout.PACKED_KEY_BYTES_MAX).asByteBuffer();
      var into = memory.allocate(Journal.recordBytesMax(ChunkLayout.CHUNK_BYTES)).asByteBuffer();
      for (var chunk : chunks.stream().sorted(ORDER).toList()) {
        var body = bodies.of(chunk, into);
        if (body != null) {
          if (weight == 0) {
            writer.open(file.toString());
          }
          key.clear().put(ChunkLayout.packedKey(table, chunk.blob(), chunk.number())).flip();
          int bytes = body.remaining();
          writer.put(key, body);
          weight += TableUsage.weight(bytes);
          pace.copied(bytes);
        }
      }
      if (weight > 0) {
        writer.finish();
        ingest(db, file, chunks.getFirst().blob());
      }
      return weight;
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /**
   * RocksDB reads the first block after a file's keys before it ingests the file. For all tables of
   * the journal that is the same block, of the oldest compacted table. If it is damaged, a table
   * with one unused key is put before it.
   */
  private static void ingest(ChunkDatabase db, Path file, BlobId any) throws RocksDBException {
    try {
      db.ingest(db.gathered, List.of(file));
    } catch (RocksDBException failed) {
      if (!ChunkStoreException.isDamage(failed)) {
        throw failed;
      }
      drop(db, COMPACTED_FROM);
      db.putInOwnFile(db.gathered, ChunkLayout.packedKey(COMPACTED_FROM, any, 0));
      db.ingest(db.gathered, List.of(file));
    }
  }

  /** Deletes a table, if it exists. */
  static void drop(ChunkDatabase db, long table) throws RocksDBException {
    var first = ChunkLayout.firstPackedKey(table);
    var next = ChunkLayout.firstPackedKey(table + 1);
    db.rocks.deleteFilesInRanges(db.gathered, List.of(first, next), false);
    if (exists(db, table)) {
      // The file was not ingested into the last level, where whole files are deleted.
      db.rocks.deleteRange(db.gathered, first, next);
    }
  }

  private static boolean exists(ChunkDatabase db, long table) throws RocksDBException {
    try (var keys = db.rocks.newIterator(db.gathered, db.verified)) {
      keys.seek(ChunkLayout.firstPackedKey(table));
      keys.status();
      return keys.isValid() && ChunkLayout.tableOf(keys.key()) == table;
    } catch (RocksDBException failed) {
      // The search for a missing table reads the first block of the next one.
      if (!ChunkStoreException.isDamage(failed)) {
        throw failed;
      }
      return sizes(db).containsKey(table);
    }
  }

  /** The highest number of a table made from the journal; 0 when there is none. */
  static long highestNumber(ChunkDatabase db) throws RocksDBException {
    return highestBelow(db, COMPACTED_FROM, 0);
  }

  /** The number for the next table of a compaction. */
  static long nextCompacted(ChunkDatabase db) throws RocksDBException {
    return 1 + Math.max(COMPACTED_FROM, highestBelow(db, Long.MAX_VALUE, COMPACTED_FROM));
  }

  private static long highestBelow(ChunkDatabase db, long bound, long none)
      throws RocksDBException {
    try (var keys = db.rocks.newIterator(db.gathered, db.verified)) {
      keys.seekForPrev(ChunkLayout.firstPackedKey(bound));
      keys.status();
      return keys.isValid() ? Math.max(none, ChunkLayout.tableOf(keys.key())) : none;
    } catch (RocksDBException failed) {
      if (!ChunkStoreException.isDamage(failed)) {
        throw failed;
      }
      return sizes(db).headMap(bound).keySet().stream().reduce(none, Math::max);
    }
  }

  /** Size of each table in bytes, from metadata alone. Needs memory for each table. */
  static SortedMap<Long, Long> sizes(ChunkDatabase db) {
    var sizes = new TreeMap<Long, Long>();
    db.filesOf(db.gathered)
        .forEach(
            file -> sizes.merge(ChunkLayout.tableOf(file.smallestKey()), file.size(), Long::sum));
    return sizes;
  }

  /** The files of a table. Needs memory for each table. */
  static List<Path> filesOf(ChunkDatabase db, long table) {
    return db.filesOf(db.gathered)
        .filter(file -> ChunkLayout.tableOf(file.smallestKey()) == table)
        .map(file -> Path.of(file.path(), file.fileName()))
        .toList();
  }

  /** A visitor of the keys of a table, in order. */
  interface Keys {
    void chunk(Chunk chunk) throws RocksDBException;
  }

  /** Scans a whole table, verifying its checksums. */
  static void visit(ChunkDatabase db, long table, Keys visitor) throws RocksDBException {
    try (var end = new Slice(ChunkLayout.firstPackedKey(table + 1));
        var through =
            new ReadOptions(db.verified).setReadaheadSize(2L << 20).setIterateUpperBound(end);
        var keys = db.rocks.newIterator(db.gathered, through)) {
      for (keys.seek(ChunkLayout.firstPackedKey(table)); keys.isValid(); keys.next()) {
        visitor.chunk(ChunkLayout.packedChunk(keys.key()));
      }
      keys.status();
    }
  }
}
