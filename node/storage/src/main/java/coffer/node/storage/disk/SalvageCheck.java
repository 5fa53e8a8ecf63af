package coffer.node.storage.disk;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * The last check before a salvaged database replaces the damaged one, whose files are then deleted.
 * It examines the result, and uses none of the salvage's lists. Tables that are set aside or cannot
 * be read are passed over, since damage is no violation. All methods block.
 *
 * @param target the new database
 * @param checkCancelled is called between tables, and throws to end the work
 */
record SalvageCheck(
    ChunkDatabase target, SetAsideFiles setAside, Violations violations, Runnable checkCancelled) {

  /** Fails unless the new database has a table for each table of chunks in the old one's folder. */
  void requireTables(Path oldFolder) throws IOException, RocksDBException {
    // A crash can leave two tables of the same number, whose first chunks need not be the same.
    Set<Long> packed = PackedTables.sizes(target).keySet();
    var large = new HashSet<ByteBuffer>();
    target.filesOf(target.tables).forEach(file -> large.add(ByteBuffer.wrap(file.smallestKey())));
    List<Path> tables;
    try (var files = Files.list(oldFolder)) {
      tables = files.filter(file -> file.toString().endsWith(".sst")).toList();
    }
    for (var table : tables) {
      checkCancelled.run();
      var key = firstChunk(table);
      if (key.isPresent()
          && !large.contains(ByteBuffer.wrap(key.get()))
          && !packed.contains(ChunkLayout.tableOf(key.get()))
          && !setAside.contains(table)) {
        throw violated(table + " would be deleted, but the new database lacks its chunks");
      }
    }
  }

  /**
   * Fails unless the first chunk of each packed table has a row. A compaction would delete a table
   * whose rows were left out.
   *
   * @param oldRows the damaged database, if it knows which blobs were deleted
   */
  void requireRows(Optional<ChunkDatabase> oldRows) throws IOException, RocksDBException {
    for (var file : target.filesOf(target.gathered).toList()) {
      checkCancelled.run();
      var chunk = ChunkLayout.packedChunk(file.smallestKey());
      long table = ChunkLayout.tableOf(file.smallestKey());
      if (PackedRows.find(target, chunk.blob()) == null
          && (oldRows.isEmpty() || pointsTo(oldRows.get(), chunk, table))
          && !setAside.contains(Path.of(file.path(), file.fileName()))) {
        throw violated(
            "the new database has no row for blob " + chunk.blob() + " in table " + table);
      }
    }
  }

  private static boolean pointsTo(ChunkDatabase old, PackedTables.Chunk chunk, long table)
      throws RocksDBException {
    try {
      var row = PackedRows.find(old, chunk.blob());
      return row != null && row.file(chunk.number()) == table;
    } catch (RocksDBException failed) {
      ChunkTable.requireDamage(failed);
      return false;
    }
  }

  /**
   * The first key of a table of chunks. The salvage knows such a table by the length of its keys.
   * Here it is one that was written outside the database, and so names no column family.
   */
  private static Optional<byte[]> firstChunk(Path table) throws RocksDBException {
    try (var options = new Options();
        var reading = new ReadOptions();
        var reader = new SstFileReader(options)) {
      reader.open(table.toString());
      var family = reader.getTableProperties().getColumnFamilyName();
      if (family != null && family.length > 0) {
        return Optional.empty();
      }
      try (var entries = reader.newIterator(reading)) {
        entries.seekToFirst();
        return entries.isValid() && entries.value().length > 0
            ? Optional.of(entries.key())
            : Optional.empty();
      }
    } catch (RocksDBException failed) {
      ChunkTable.requireDamage(failed);
      return Optional.empty();
    }
  }

  /** The failure is {@link Kind#BUSY}, because it says nothing about the drive. */
  private ChunkStoreException violated(String evidence) {
    var _ = violations.report(Invariant.SALVAGE_KEEPS_TABLES, evidence);
    return new ChunkStoreException(Kind.BUSY, evidence);
  }
}
