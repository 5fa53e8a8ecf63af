package coffer.node.admin.storage;

import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.DriveStatus.State;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The answer of the {@link DriveRoutes}.
 *
 * @param node as the status names it
 * @param drives all of the node's, after the change
 * @param subject the drive that was changed; a removed one as it was before
 */
public record DriveAnswer(String node, List<Drive> drives, @Nullable Drive subject) {
  /**
   * A drive in the JSON of {@code coffer drive list}; see {@link DriveStatus}.
   *
   * @param configured whether the node's settings name it
   * @param sharesFileSystem whether another drive is a folder on the same one
   */
  public record Drive(
      String id,
      String folder,
      boolean dataFolder,
      boolean configured,
      boolean sharesFileSystem,
      String state,
      boolean outOfService,
      String reason,
      boolean stuck,
      String since,
      long bytes,
      long freeBytes,
      long pieces,
      long storedBytes,
      long errors) {

    public static Drive of(DriveStatus drive, boolean configured, boolean sharesFileSystem) {
      return new Drive(
          drive.id(),
          drive.path().toString(),
          drive.dataFolder(),
          configured,
          sharesFileSystem,
          drive.state().label(),
          drive.state().isFault(),
          drive.reason(),
          drive.stuck(),
          drive.since().truncatedTo(ChronoUnit.SECONDS).toString(),
          drive.totalBytes(),
          drive.freeBytes(),
          drive.pieces(),
          drive.storedBytes(),
          drive.errors());
    }

    public boolean is(State asked) {
      return state.equals(asked.label());
    }
  }

  public Optional<Drive> find(String id) {
    return drives.stream().filter(drive -> drive.id().equals(id)).findFirst();
  }
}
