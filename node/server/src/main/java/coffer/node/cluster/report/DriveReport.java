package coffer.node.cluster.report;

import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A drive as the status shows it. That is public, so it leaves out the path of the data folder and
 * the text of errors, which {@code coffer drive list} has.
 *
 * @param name its folder, or {@link #DATA_FOLDER}
 * @param state the label of a {@link State}, or of one that a later release has added
 * @param outOfService whether it may hold pieces that cannot be read now
 * @param leaving whether an operator has drained it
 * @param stuck whether its drain cannot go on
 * @param bytes the size of its file system, also while it is out of service; 0 if never seen
 * @param errors I/O errors since the node started
 * @param fileSystem the same text for folders on one file system, also among nodes that name their
 *     machine; null if unknown
 * @param outOfInodes whether that is why it is full
 * @param piecesOfOneBlob the most pieces of one blob that it is known to hold; at least 1
 * @param machine the same text for all nodes under one running kernel; null from release 0.5.0, and
 *     in simulated zones
 */
public record DriveReport(
    String id,
    String name,
    String state,
    boolean outOfService,
    boolean leaving,
    boolean stuck,
    long bytes,
    long freeBytes,
    long pieces,
    long storedBytes,
    long errors,
    @Nullable String fileSystem,
    boolean outOfInodes,
    int piecesOfOneBlob,
    @Nullable String machine) {
  /** The name of the data folder's drive. All other names are absolute paths. */
  public static final String DATA_FOLDER = DriveStatus.DATA_FOLDER;

  public DriveReport {
    piecesOfOneBlob = Math.max(1, piecesOfOneBlob);
  }

  public static DriveReport of(DriveStatus drive) {
    return of(drive, 1);
  }

  public static DriveReport of(DriveStatus drive, int piecesOfOneBlob) {
    return of(drive, piecesOfOneBlob, Optional.empty());
  }

  public static DriveReport of(DriveStatus drive, int piecesOfOneBlob, Optional<String> machine) {
    // The name of a device means something only on its machine.
    var place = drive.isOnNetwork() ? "" : machine.orElse("");
    return new DriveReport(
        drive.id(),
        drive.dataFolder() ? DATA_FOLDER : drive.path().toString(),
        drive.state().label(),
        drive.state().isFault(),
        drive.leaving(),
        drive.stuck(),
        drive.totalBytes(),
        drive.freeBytes(),
        drive.pieces(),
        drive.storedBytes(),
        drive.errors(),
        drive.fileSystem().isEmpty() ? null : digest(place + " " + drive.fileSystem()),
        drive.reason().equals(DriveStatus.NO_INODES),
        piecesOfOneBlob,
        machine.map(DriveReport::digest).orElse(null));
  }

  private static String digest(String name) {
    var bytes = name.getBytes(StandardCharsets.UTF_8);
    return Long.toHexString(UUID.nameUUIDFromBytes(bytes).getMostSignificantBits());
  }

  /** The file system, if that can be compared with those of other nodes. */
  public @Nullable String commonFileSystem() {
    return machine == null ? null : fileSystem;
  }

  public boolean is(State asked) {
    return state.equals(asked.label());
  }

  /** Whether its pieces can be read. */
  public boolean inService() {
    return !outOfService && !is(State.DRAINED);
  }

  /** Whether new pieces go to it, if it has room. */
  public boolean stays() {
    return !outOfService && !leaving;
  }

  /** Whether even its reserve is used up, so that a vote or a start may fail to write there. */
  public boolean hasUsedUpReserve() {
    return !outOfService && freeBytes < FreeSpace.lastPartOf(bytes);
  }

  /** The same for drives that fail together, and share their free space. */
  public String disk() {
    return Objects.requireNonNullElse(fileSystem, "drive " + id);
  }

  /** Whether it is the data folder. */
  public boolean holdsIndex() {
    return name.equals(DATA_FOLDER);
  }
}
