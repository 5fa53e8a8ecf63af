package coffer.node.runtime.rocksdb;

import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The size and health of a RocksDB database.
 *
 * @param tableBytes of all table files and blob files
 * @param memtableBytes written and not yet flushed
 * @param compactionBytes estimate of what waits to be compacted
 * @param stalls how often writes were slowed down or stopped since the database was opened
 */
public record DatabaseState(
    long tableBytes, long memtableBytes, long compactionBytes, long stalls) {

  /** The state of two databases together. */
  public DatabaseState plus(DatabaseState other) {
    return new DatabaseState(
        tableBytes + other.tableBytes,
        memtableBytes + other.memtableBytes,
        compactionBytes + other.compactionBytes,
        stalls + other.stalls);
  }

  /** Asks an open database; it reads no file. */
  public static DatabaseState of(RocksDB rocks) throws RocksDBException {
    var stalls = rocks.getMapProperty("rocksdb.cf-write-stall-stats");
    return new DatabaseState(
        rocks.getAggregatedLongProperty("rocksdb.total-sst-files-size")
            + rocks.getAggregatedLongProperty("rocksdb.total-blob-file-size"),
        rocks.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"),
        rocks.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"),
        Long.parseLong(stalls.getOrDefault("total-delays", "0"))
            + Long.parseLong(stalls.getOrDefault("total-stops", "0")));
  }
}
