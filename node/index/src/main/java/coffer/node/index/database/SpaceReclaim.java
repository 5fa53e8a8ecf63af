package coffer.node.index.database;

import coffer.node.runtime.rocksdb.RowOptions;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/**
 * Frees the space of deleted rows while a disk is full. RocksDB does that only in compactions,
 * which new writes cause, and a full store takes none. Objects of up to 16 KiB are stored in their
 * rows, so deleting them would otherwise free nothing.
 */
public final class SpaceReclaim {
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /** A large index is compacted for at most a fifth of the time. */
  private static final int REST_FACTOR = 4;

  /** This many deletions are worth a compaction, and so is a hundredth of the rows. */
  private static final long DELETIONS_ENOUGH = 1000;

  /** Blob files are rewritten while more than this share of them is garbage. */
  private static final double GARBAGE_SHARE_MAX = 0.05;

  private static final long GARBAGE_BYTES_MIN = 1 << 20;

  /**
   * RocksDB divides the compaction of deeper levels into steps, which are not much larger than
   * this.
   */
  private static final long STEP_BYTES = 256L << 20;

  /** RocksDB's default, which its Java API cannot read back from this database. */
  private static final long USUAL_STEP_BYTES = 1600L << 20;

  private final RowDatabase database;
  private final LongSupplier freeBytes;

  SpaceReclaim(RowDatabase database, LongSupplier freeBytes) {
    this.database = database;
    this.freeBytes = freeBytes;
  }

  /** Adds the worker, which does nothing while there is room. */
  public static void start(List<IndexRows> groups, BooleanSupplier full, Workers workers) {
    workers
        .add(
            "freeing the space of deleted rows",
            () -> {
              long begun = System.nanoTime();
              if (full.getAsBoolean()) {
                groups.forEach(IndexRows::reclaimSpace);
              }
              return PAUSE.plusNanos(REST_FACTOR * (System.nanoTime() - begun));
            })
        .retrying(PAUSE)
        .wakeIn(PAUSE);
  }

  /** Returns whether any file was rewritten. Blocks. */
  boolean run() throws RocksDBException {
    var tables = database.rocks.getLiveFilesMetaData();
    long deletions =
        property("num-deletes-active-mem-table")
            + tables.stream().mapToLong(LiveFileMetaData::numDeletions).sum();
    long values =
        property("num-entries-active-mem-table")
            + tables.stream().mapToLong(LiveFileMetaData::numEntries).sum()
            - deletions;
    boolean dropsRows = deletions > Math.min(DELETIONS_ENOUGH, values / 100);
    long tableBytes = property("live-sst-files-size") + property("cur-size-all-mem-tables");
    double liveShare = Math.max(0, 1 - (double) deletions / Math.max(1, values));
    // A compaction that fills the disk would stop the index, and with it further deletions.
    long spareBytes =
        freeBytes.getAsLong() * 2 / 3 - Math.min((long) (liveShare * tableBytes), 2 * STEP_BYTES);
    if (!database.isCompacting() || spareBytes <= 0 || !(dropsRows || hasBlobGarbage())) {
      return false;
    }

    limitSteps(STEP_BYTES);
    try {
      if (dropsRows) {
        database.compact(null, null);
      }
      if (hasBlobGarbage()) {
        rewriteOldestBlobFiles(spareBytes);
      }
    } finally {
      limitSteps(USUAL_STEP_BYTES);
    }
    return true;
  }

  private boolean hasBlobGarbage() throws RocksDBException {
    return property("live-blob-file-garbage-size")
        > Math.max(GARBAGE_BYTES_MIN, (long) (GARBAGE_SHARE_MAX * property("live-blob-file-size")));
  }

  /**
   * An old file goes only when all its live values are copied, so only as many are taken as fit.
   */
  private void rewriteOldestBlobFiles(long spareBytes) throws RocksDBException {
    long liveBytes = property("live-blob-file-size") - property("live-blob-file-garbage-size");
    long files = property("num-blob-files");
    long fitting = liveBytes <= spareBytes ? files : spareBytes / RowOptions.BLOB_FILE_BYTES;
    if (fitting == 0) {
      return;
    }
    try {
      // RocksDB rounds the number of files down.
      database.collector.forceOldest(Math.min(1, (fitting + 0.5) / files));
      database.compact(null, null);
    } finally {
      database.collector.forceOldest(0);
    }
  }

  private void limitSteps(long bytes) throws RocksDBException {
    database.rocks.setOptions(
        MutableColumnFamilyOptions.builder().setMaxCompactionBytes(bytes).build());
  }

  private long property(String name) throws RocksDBException {
    return database.rocks.getLongProperty("rocksdb." + name);
  }
}
