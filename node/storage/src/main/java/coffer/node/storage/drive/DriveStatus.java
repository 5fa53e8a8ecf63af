package coffer.node.storage.drive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;

/**
 * What a node knows of one of its drives. The numbers of a drive that is out of service are the
 * last that were seen; those never seen since the start are 0, except for its size.
 *
 * @param id 8 hex digits
 * @param reason why it is out of service or full, or why its drain has to wait; else empty
 * @param since when it got this state, or when the node started
 * @param leaving whether an operator has drained it, whatever its state is now
 * @param totalBytes the size of its file system
 * @param fileSystem the same text for folders on one file system; empty if it is not known
 * @param errors calls that failed with an I/O error since the node started
 * @param stuck whether its drain has a reason to wait, and no piece has gone for some minutes
 */
public record DriveStatus(
    String id,
    Path path,
    boolean dataFolder,
    State state,
    String reason,
    Instant since,
    boolean leaving,
    long totalBytes,
    long freeBytes,
    long pieces,
    long storedBytes,
    String fileSystem,
    long errors,
    boolean stuck) {

  /** The name of the data folder's drive. All other names are absolute paths. */
  public static final String DATA_FOLDER = "data";

  /** The reason of a drive that is full although it may have free bytes. */
  public static final String NO_INODES = "no inodes left";

  /** The reason for a drive that must not be replaced. */
  public static final String OTHER_HISTORY =
      "it has writes that the running node lacks; see coffer history";

  /** The {@link #fileSystem} that a file is on. Blocks. */
  public static String fileSystemOf(Path file) throws IOException {
    return Hardware.name(Files.getFileStore(file), file);
  }

  /** Whether its file system has the same name on all machines that mount it. */
  public boolean isOnNetwork() {
    return Hardware.isOnNetwork(fileSystem);
  }

  /** The state of a drive. */
  public enum State {
    SERVING,
    /** Serves reads, and takes no pieces. */
    FULL,
    /** Serves reads while its pieces move to the other drives. */
    DRAINING,
    /** Holds nothing, and may be unmounted. */
    DRAINED,
    /** Its folder does not exist. */
    MISSING,
    /** Its folder has nothing in it: a new drive, or a mount point without one. */
    EMPTY,
    /** Its folder has something else in it, such as a drive of another node. */
    FOREIGN,
    READ_ONLY,
    /** Calls do not return. */
    HUNG,
    /** Calls fail, or its store is damaged. */
    FAILING;

    /** Whether its pieces can be read. */
    public boolean inService() {
      return this == SERVING || this == FULL || this == DRAINING;
    }

    /** Whether it may hold pieces that cannot be read now. */
    public boolean isFault() {
      return !inService() && this != DRAINED;
    }

    /** Its name for operators, such as {@code read-only}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
