package coffer.node.storage.disk;

import coffer.node.runtime.DiskAccess;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.file.Inodes;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The guard of a disk's free space, which refuses writes before the disk is full. RocksDB and the
 * Raft log stop all writes after a failed append until a restart, so they must never run into a
 * full disk. Object data is refused first: the last {@link #LAST_PART} of the reserve is left for
 * metadata changes such as deletions, and the rest for accepted data that is still in memory.
 */
public final class FreeSpace {
  /**
   * The reserve, or a quarter of a small disk. The memtables of both databases are flushed there,
   * and a compaction writes several blob files of 256 MiB before it deletes any. With 256 MiB free,
   * disks of 4 GiB filled up under constant overwrites.
   */
  private static final long RESERVE_BYTES_MAX = 1L << 30;

  private static final int LAST_PART = 4;

  /** Enough for what a fast disk takes in some minutes, or a tenth of a small one. */
  private static final long SCARCE_BYTES_MAX = 64L << 30;

  private static final int SCARCE_PART = 10;

  /** More than new files can allocate in advance between two checks. */
  private static final long AMPLE_BYTES = 16L << 30;

  private static final long CHECK_INTERVAL_NANOS = 100_000_000L;

  /** What must be freed before a full disk takes objects again, or a quarter of the reserve. */
  private static final long RELIEF_BYTES_MAX = 64L << 20;

  /** With fewer inodes, the log and the index cannot begin their next files. */
  private static final long LAST_INODES = 16;

  private final Path folder;
  private final FileStore disk;
  private final DiskAccess access;
  private final long reserveBytes;
  private final long scarceBytes;
  private volatile long usableBytes;
  private volatile long checkedAtNanos;
  private volatile boolean full;
  private volatile boolean outOfInodes;
  private volatile boolean hasLastInodes = true;

  private FreeSpace(Path folder, FileStore disk, DiskAccess access) throws IOException {
    long totalBytes = disk.getTotalSpace();
    this.folder = folder;
    this.disk = disk;
    this.access = access;
    this.reserveBytes = reserveOf(totalBytes);
    this.scarceBytes = Math.min(SCARCE_BYTES_MAX, totalBytes / SCARCE_PART);
    this.usableBytes = access.usableBytes(folder, disk);
    this.checkedAtNanos = System.nanoTime();
  }

  /** The bytes that stay free on a disk of this size. */
  public static long reserveOf(long totalBytes) {
    return Math.min(RESERVE_BYTES_MAX, totalBytes / 4);
  }

  /** The free bytes below which a disk of this size takes no change of the index. */
  public static long lastPartOf(long totalBytes) {
    return reserveOf(totalBytes) / LAST_PART;
  }

  /** The guard of the disk that contains the folder. */
  public static FreeSpace of(Path folder, DiskAccess access) throws IOException {
    return new FreeSpace(folder, Files.getFileStore(folder), access);
  }

  /**
   * Throws {@link ChunkStoreException.Kind#FULL} while the disk {@link #isFull is full}, and when
   * {@code bytes} more would use the reserve.
   */
  void require(long bytes) {
    if (isFull() || usable() - bytes < reserveBytes) {
      throw new ChunkStoreException(ChunkStoreException.Kind.FULL, "the disk is full");
    }
  }

  /**
   * Whether objects of all sizes are refused: from when a whole chunk would use the reserve, until
   * more is free again than the refused writes themselves give back.
   */
  boolean isFull() {
    long room = usable() - reserveBytes;
    boolean was = full;
    long relief = was ? Math.min(RELIEF_BYTES_MAX, reserveBytes / LAST_PART) : 0;
    boolean now = room < Math.max(BlobStore.CHUNK_BYTES, relief);
    if (now != was) {
      full = now;
    }
    return now || outOfInodes;
  }

  /** Whether it was found full for lack of inodes. */
  boolean isOutOfInodes() {
    return outOfInodes;
  }

  /**
   * Whether there is room for the rows of new objects whose pieces go to other drives. Pieces never
   * use the reserve, so it is the index that has taken the first half.
   */
  public boolean forObjectsElsewhere() {
    return usable() >= reserveBytes / 2 && hasLastInodes;
  }

  /** Whether there is room for small metadata changes. */
  public boolean forChanges() {
    return usable() >= reserveBytes / LAST_PART;
  }

  /** Whether what can be deleted should be deleted soon, since writes would else be refused. */
  boolean isScarce() {
    return usable() < reserveBytes + scarceBytes;
  }

  /** Whether files may take their blocks before they need them. */
  boolean isAmple() {
    return !isScarce() && usable() > reserveBytes + AMPLE_BYTES;
  }

  /** Free bytes on the disk, measured at most 100 ms ago. */
  long usable() {
    if (System.nanoTime() - checkedAtNanos > CHECK_INTERVAL_NANOS) {
      try {
        usableBytes = access.usableBytes(folder, disk);
      } catch (IOException failed) {
        throw new ChunkStoreException(ChunkStoreException.Kind.FAILED, Reason.of(failed));
      }
      var counted = Inodes.of(folder);
      hasLastInodes = counted.filter(inodes -> inodes.free() < LAST_INODES).isEmpty();
      outOfInodes = counted.filter(Inodes::areBelowReserve).isPresent();
      checkedAtNanos = System.nanoTime();
    }
    return usableBytes;
  }
}
