package coffer.node.runtime.rocksdb;

import java.nio.file.Path;
import java.time.Duration;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The switch of RocksDB's garbage collection of blob files. Left on, that rewrites the oldest files
 * whether they have garbage or not, and never gets to garbage in newer ones on an idle node. So it
 * is off until a quarter of all is garbage, and then forced until a fifth is (decision 38).
 */
public final class BlobCollector {
  /** The time between two calls of {@link #check}. */
  public static final Duration PAUSE = Duration.ofSeconds(1);

  private static final double BEGIN_RATIO = 0.25;
  private static final double END_RATIO = 0.2;

  /** The oldest files are rewritten together, at most this many hundredths of all. */
  private static final int PERCENT_MAX = 25;

  private final RocksDB rocks;
  private final Path folder;
  private final long garbageBytesMin;
  private double share;
  private double forcedShare;
  private boolean wasForced;
  private boolean forced;

  /**
   * @param garbageBytesMin less garbage than this is not worth any work
   */
  public BlobCollector(RocksDB rocks, Path folder, long garbageBytesMin) {
    this.rocks = rocks;
    this.folder = folder;
    this.garbageBytesMin = garbageBytesMin;
  }

  /**
   * While this is on, a compaction moves all values that it meets into new files. Returns {@link
   * #check}.
   */
  public synchronized boolean force(boolean on) throws RocksDBException {
    forced = on;
    return check();
  }

  /** As {@link #force}, for the values in this share of the files, oldest first; 0 ends it. */
  public synchronized void forceOldest(double oldestShare) throws RocksDBException {
    forcedShare = oldestShare;
    check();
  }

  /** Turns the collection on or off, as the garbage is now; returns whether it is on. */
  public synchronized boolean check() throws RocksDBException {
    long bytes = rocks.getLongProperty("rocksdb.live-blob-file-size");
    long garbage = rocks.getLongProperty("rocksdb.live-blob-file-garbage-size");
    boolean due =
        garbage >= garbageBytesMin && garbage > bytes * (share > 0 ? END_RATIO : BEGIN_RATIO);
    double wished = due ? percent(bytes, folder.toFile().getUsableSpace()) / 100.0 : 0;
    boolean isForced = forced || forcedShare > 0;
    if (isForced) {
      wished = forced ? 1 : forcedShare;
    }
    if (wished != share || isForced != wasForced) {
      rocks.setOptions(
          MutableColumnFamilyOptions.builder()
              .setEnableBlobGarbageCollection(wished > 0)
              .setBlobGarbageCollectionAgeCutoff(wished)
              // With all files due, a threshold of 0 would start compactions without end.
              .setBlobGarbageCollectionForceThreshold(isForced ? 1 : 0)
              .build());
      share = wished;
      wasForced = isForced;
    }

    return share > 0;
  }

  /** Old files go only when all their values are copied, which may take half of the free space. */
  static int percent(long blobBytes, long freeBytes) {
    return Math.clamp((long) (100.0 * freeBytes / 2 / blobBytes), 1, PERCENT_MAX);
  }
}
