package coffer.node.index.database;

import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;

/**
 * The RocksDB block cache, shared by all groups of a node, since some are read more than others. It
 * grows with use, up to its capacity.
 */
public final class RowCache implements AutoCloseable {
  /** Default of the setting {@code index-cache} on a laptop. */
  public static final long CAPACITY = 512L << 20;

  /** Tables of earlier releases have indexes and filters of up to 1 MiB, which must fit a shard. */
  private static final long SHARD_BYTES_MIN = 8L << 20;

  private static final int SHARDS_MAX = 64;

  /** The part in which indexes, filters and what was read twice outlast a scan. */
  private static final double PROTECTED = 0.5;

  static {
    RocksDB.loadLibrary();
  }

  final Cache blocks;

  /** The permit of threads that read through this cache and should not block on the disk. */
  final InlineReadPermit turn = new InlineReadPermit();

  /**
   * @param capacity in bytes
   */
  public RowCache(long capacity) {
    int shards = Integer.highestOneBit(Math.clamp(capacity / SHARD_BYTES_MIN, 1, SHARDS_MAX));
    blocks = new LRUCache(capacity, Integer.numberOfTrailingZeros(shards), false, PROTECTED);
  }

  /** Bytes in use; 0 when it is closed. */
  public synchronized long bytes() {
    return blocks.isOwningHandle() ? blocks.getUsage() : 0;
  }

  /** Call after closing the databases that use it. */
  @Override
  public synchronized void close() {
    blocks.close();
  }
}
