package coffer.node.storage.disk;

import coffer.node.runtime.rocksdb.TableScan;
import coffer.node.storage.ChunkStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** Reads a table file of a {@link ChunkDatabase} without the database. All methods block. */
final class ChunkTable {
  /** What a table holds. The keys of no two column families have the same length. */
  enum Content {
    PACKED_CHUNKS,
    LARGE_CHUNKS,
    /** Rows, the catalogue or deletions, all of which can be derived from the chunks. */
    NO_CHUNKS;

    static Content of(byte[] key) {
      return switch (key.length) {
        case Long.BYTES + ChunkLayout.KEY_BYTES, ChunkLayout.PACKED_KEY_BYTES_MAX -> PACKED_CHUNKS;
        case ChunkLayout.KEY_BYTES -> LARGE_CHUNKS;
        default -> NO_CHUNKS;
      };
    }
  }

  /** Receives the entries of a table in the order of their keys. */
  interface Visitor {
    void entry(byte[] key, byte[] value) throws RocksDBException;
  }

  private ChunkTable() {}

  /** Whether the footer and the index are intact. Without them RocksDB reads no block. */
  static boolean opens(Path table) throws RocksDBException {
    try (var options = new Options();
        var reader = new SstFileReader(options)) {
      reader.open(table.toString());
      return true;
    } catch (RocksDBException failed) {
      requireDamage(failed);
      return false;
    }
  }

  /**
   * The first key, which has no bytes if the table has no values. Empty if the table is damaged in
   * a part that RocksDB reads to ingest it.
   */
  static Optional<byte[]> firstKey(Path table) throws RocksDBException {
    try (var options = new Options();
        var reading = new ReadOptions();
        var reader = new SstFileReader(options)) {
      reader.open(table.toString());
      try (var entries = reader.newIterator(reading)) {
        entries.seekToLast();
        entries.status();
        entries.seekToFirst();
        entries.status();
        return Optional.of(
            entries.isValid() && entries.value().length > 0 ? entries.key() : new byte[0]);
      }
    } catch (RocksDBException failed) {
      requireDamage(failed);
      return Optional.empty();
    }
  }

  /** Visits all entries, and fails at the first damage. */
  static void visit(Path table, Visitor visitor) throws RocksDBException {
    try (var options = new Options();
        var reading = new ReadOptions().setFillCache(false);
        var reader = new SstFileReader(options)) {
      reader.open(table.toString());
      try (var entries = reader.newIterator(reading)) {
        for (entries.seekToFirst(); entries.isValid(); entries.next()) {
          visitor.entry(entries.key(), entries.value());
        }
        entries.status();
      }
    }
  }

  /** Visits the chunks in the intact blocks of a damaged table. */
  static void visitRemains(Path table, Visitor visitor) throws IOException, RocksDBException {
    var scan = new TableScan(table);
    for (var entry = scan.next();
        entry != null && Content.of(entry.key()) != Content.NO_CHUNKS;
        entry = scan.next()) {
      var value = entry.value(table.resolveSibling("")).filter(bytes -> bytes.length > 0);
      if (value.isPresent()) {
        visitor.entry(entry.key(), value.get());
      }
    }
  }

  /** A damaged footer can also look like a format or an option that RocksDB does not support. */
  static boolean isDamage(RocksDBException failed) {
    var status = failed.getStatus();
    return ChunkStoreException.isDamage(failed)
        || (status != null && status.getCode() != Status.Code.IOError);
  }

  /** Throws the failure of a read again, unless the file is to blame for it. */
  static void requireDamage(RocksDBException failed) throws RocksDBException {
    if (!isDamage(failed)) {
      throw failed;
    }
  }
}
