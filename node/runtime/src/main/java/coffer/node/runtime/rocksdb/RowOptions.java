package coffer.node.runtime.rocksdb;

import coffer.node.runtime.machine.Machine;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.TablePropertiesCollectorFactory;

/** The options of a database of the index, with the native objects in them (decision 38). */
public final class RowOptions implements AutoCloseable {
  /** The size of blob files, and the least garbage in them that is collected. */
  public static final long BLOB_FILE_BYTES = 64L << 20;

  /**
   * A database with this file has links for tables, which a compaction would copy to its folder.
   */
  public static final String NO_COMPACTIONS_FILE = "no-compactions";

  /** Rows without ciphertext are shorter as a rule, so that listings read no blob files. */
  private static final int BLOB_BYTES_MIN = 1024;

  /** A table is compacted if half of so many entries in a row are tombstones, which seeks walk. */
  private static final int DELETION_WINDOW = 32_768;

  static {
    RocksDB.loadLibrary();
  }

  private final BloomFilter filter = new BloomFilter(10);
  private final TablePropertiesCollectorFactory deletions =
      TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
          DELETION_WINDOW, DELETION_WINDOW / 2, 0);
  private final Options options;

  /**
   * @param cache holds all that is read: rows, long values, and the indexes and filters of tables
   */
  public RowOptions(Cache cache, Machine machine) {
    options =
        new Options()
            .setCreateIfMissing(true)
            .setCompressionType(CompressionType.NO_COMPRESSION)
            .setWriteBufferSize(machine.memtableBytes())
            // With any limit, tables are opened when they are read, and not at the start.
            .setMaxOpenFiles(machine.openIndexTables())
            .setSkipStatsUpdateOnDbOpen(true)
            .setMaxBackgroundJobs(machine.backgroundJobs())
            .setBytesPerSync(1 << 20)
            // Each new table would take 70 MiB in advance, which is the whole reserve of a small
            // disk.
            .setAllowFAllocate(false)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setKeepLogFileNum(2)
            .setEnableBlobFiles(true)
            .setMinBlobSize(BLOB_BYTES_MIN)
            .setBlobFileSize(BLOB_FILE_BYTES)
            // Not at flushes: those of a cluster come every few seconds, and would leave tiny
            // files.
            .setBlobFileStartingLevel(1)
            .setTableFormatConfig(tables(cache));
    options.setTablePropertiesCollectorFactory(List.of(deletions));
    BlobCache.share(options, cache);
  }

  /** Indexes and filters come in parts of a block, so that a miss of the cache reads little. */
  private BlockBasedTableConfig tables(Cache cache) {
    return new BlockBasedTableConfig()
        .setBlockCache(cache)
        .setFilterPolicy(filter)
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinTopLevelIndexAndFilter(true)
        .setPinL0FilterAndIndexBlocksInCache(true);
  }

  public Options options() {
    return options;
  }

  /** Call after the database is closed. */
  @Override
  public void close() {
    options.close();
    deletions.close();
    filter.close();
  }
}
