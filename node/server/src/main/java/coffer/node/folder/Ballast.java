package coffer.node.folder;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import coffer.durable.DurableFile;
import coffer.node.storage.disk.FreeSpace;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that holds the room in which a cluster's node can start and record deletions, after
 * something has used up the reserve of its disk. Only a start gives it up: while the node runs,
 * whatever fills the disk would take that room too. All methods block.
 */
public final class Ballast {
  private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);

  static final String FILE = "emergency-ballast";

  /**
   * The file is written once less than so many reserves are free, which is always on small disks.
   */
  private static final int RESERVES_AHEAD = 4;

  /** The logs allocate their next segments in advance, however small the disk is. */
  private static final long START_BYTES_MIN = 32L << 20;

  private static final int BLOCK_BYTES = 1 << 20;

  /** No disk takes this much during the long pause. */
  private static final long AMPLE_BYTES = 32L << 30;

  private static final Duration SHORT_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONG_PAUSE = Duration.ofSeconds(10);

  private final Path folder;
  private final Path file;
  private final LongSupplier total;
  private final LongSupplier usable;

  public Ballast(Path folder) {
    this(folder, folder.toFile()::getTotalSpace, folder.toFile()::getUsableSpace);
  }

  Ballast(Path folder, LongSupplier total, LongSupplier usable) {
    this.folder = folder;
    this.file = folder.resolve(FILE);
    this.total = total;
    this.usable = usable;
  }

  /** What the index needs to take changes, and more for the files that a start writes. */
  private long fullSize() {
    long forChanges = FolderSpace.bytesForWrites(total.getAsLong());
    return forChanges + Math.max(START_BYTES_MIN, forChanges / 2);
  }

  /** Deletes the file if a start needs its room. Never fails. */
  public void releaseIfNeeded() {
    long size = file.toFile().length();
    if (size == 0 || usable.getAsLong() >= fullSize()) {
      return;
    }
    try {
      Files.delete(file);
      // Some file systems free the blocks only when the deletion is flushed.
      DurableFile.forceFolder(folder);
      LOG.warn(
          "the disk is full, so {} ({} MiB) was deleted to let the node start. Delete objects or"
              + " other files now, or enlarge the disk",
          file,
          size >> 20);
    } catch (IOException failed) {
      LOG.debug("cannot delete {}: {}", file, Reason.of(failed));
    }
  }

  /** Writes the file now if it is due, and then whenever it is. */
  public Worker keep(Workers workers) {
    return workers.add("ballast", this::grow).retrying(LONG_PAUSE).wakeIn(grow());
  }

  /**
   * Adds what is missing, as far as there is room.
   *
   * @return the time until the next look
   */
  Duration grow() {
    try {
      if (isDue()) {
        append();
      }
    } catch (IOException failed) {
      // The node reports a disk that takes no writes by other means.
      LOG.debug("cannot write {}: {}", file, Reason.of(failed));
      return LONG_PAUSE;
    }
    return usable.getAsLong() > AMPLE_BYTES || isWhole() ? LONG_PAUSE : SHORT_PAUSE;
  }

  private boolean isWhole() {
    return file.toFile().length() >= fullSize();
  }

  private boolean isDue() {
    long reserve = FreeSpace.reserveOf(total.getAsLong());
    return usable.getAsLong() <= RESERVES_AHEAD * reserve && canGrow();
  }

  /** The file stays clear of the reserve, so that it never makes the node refuse writes. */
  private boolean canGrow() {
    long reserve = FreeSpace.reserveOf(total.getAsLong());
    return !isWhole() && usable.getAsLong() - BLOCK_BYTES >= reserve + reserve / 2;
  }

  private void append() throws IOException {
    // Zeros would take no room on a file system that compresses.
    var block = new byte[BLOCK_BYTES];
    ThreadLocalRandom.current().nextBytes(block);
    try (var out = Files.newOutputStream(file, CREATE, APPEND)) {
      while (canGrow()) {
        out.write(block);
      }
    }
    DurableFile.force(file);
    DurableFile.forceFolder(folder);
  }
}
