package coffer.node.runtime.scratch;

import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * Sorted tables in a temporary RocksDB, which takes at most about 80 MiB outside the heap. Nothing
 * in it outlasts the process. Not safe for use by several threads.
 *
 * <p>Its failures are {@link UncheckedIOException}s with a sentence, so that nobody takes a full
 * disk here for damage of the files that are being read.
 */
public final class Scratch implements AutoCloseable {
  private static final long MEMTABLE_BYTES = 16L << 20;
  private static final long CACHE_BYTES = 48L << 20;

  static {
    RocksDB.loadLibrary();
  }

  private final LRUCache cache = new LRUCache(CACHE_BYTES, 0);
  private final BloomFilter filter = new BloomFilter(10);
  private final WriteOptions writing = new WriteOptions().setDisableWAL(true);
  private final Options options =
      new Options()
          .setCreateIfMissing(true)
          .setCompressionType(CompressionType.NO_COMPRESSION)
          .setWriteBufferSize(MEMTABLE_BYTES)
          .setMemtablePrefixBloomSizeRatio(0.05)
          .setMemtableWholeKeyFiltering(true)
          .setMaxOpenFiles(256)
          .setAvoidFlushDuringShutdown(true)
          .setAllowFAllocate(false)
          .setInfoLogLevel(InfoLogLevel.ERROR_LEVEL)
          .setTableFormatConfig(
              new BlockBasedTableConfig()
                  .setBlockCache(cache)
                  .setFilterPolicy(filter)
                  .setIndexType(IndexType.kTwoLevelIndexSearch)
                  .setPartitionFilters(true)
                  .setCacheIndexAndFilterBlocks(true));

  private final ScratchFolder folder;
  private final RocksDB rocks;
  private int tables;

  private Scratch(ScratchFolder folder) throws IOException {
    this.folder = folder;
    try {
      rocks = RocksDB.open(options, folder.path().resolve("tables").toString());
    } catch (RocksDBException failed) {
      release();
      throw new IOException("cannot write to " + folder.path() + ": " + Reason.of(failed), failed);
    }
  }

  /** In a new folder below this one, where it deletes what killed processes have left. */
  public static Scratch in(Path parent) throws IOException {
    return new Scratch(ScratchFolder.in(parent));
  }

  /** As {@link #in}, below {@code java.io.tmpdir}. */
  public static Scratch temporary() throws IOException {
    return in(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** A new, empty table. */
  public ScratchTable table() {
    return new ScratchTable(this, rocks, writing, tables++);
  }

  /** A folder for other temporary files, which only this user can read. */
  public Path folder() {
    return folder.path();
  }

  /** The exception for a failure in {@link #folder}. */
  public UncheckedIOException failure(Exception cause) {
    return new UncheckedIOException(
        new IOException(
            "cannot use the temporary folder " + folder() + ": " + Reason.of(cause), cause));
  }

  @Override
  public void close() {
    rocks.close();
    release();
  }

  private void release() {
    List.of(options, writing, filter, cache).forEach(AbstractNativeReference::close);
    folder.close();
  }
}
