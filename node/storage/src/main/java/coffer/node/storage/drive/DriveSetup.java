package coffer.node.storage.drive;

import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.pace.Throttle;
import coffer.stage.Reason;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the drives of a node are opened with.
 *
 * @param data the data folder, which is the first drive
 * @param home the folder with the node's keys, index and list of drives: the data folder, or a
 *     mirror of it
 * @param configured the further drives in the node's settings
 * @param store the id of the cluster or standalone store
 * @param standalone whether all pieces of a blob are here; else a damaged store is replaced
 * @param throttle paces the moves between drives
 * @param dataOpened called whenever the data folder's store has been opened
 */
public record DriveSetup(
    Path data,
    Path home,
    List<Path> configured,
    String store,
    String node,
    boolean standalone,
    Clock clock,
    DiskAccess disks,
    ActorSystem<?> system,
    Throttle throttle,
    Runnable dataOpened,
    DriveGuard guard,
    Workers workers) {

  public DriveSetup {
    data = data.toAbsolutePath().normalize();
    home = home.toAbsolutePath().normalize();
    configured = configured.stream().map(path -> path.toAbsolutePath().normalize()).toList();
  }

  /** Looks at a folder. One that the guard objects to is foreign. Blocks. */
  Finding inspect(DriveFolder folder) {
    var found = folder.inspect(store, node);
    try {
      return found.id().isEmpty()
          ? found
          : guard
              .objection(folder.path())
              .map(why -> Finding.fault(DriveStatus.State.FOREIGN, why))
              .orElse(found);
    } catch (IOException failed) {
      return new Finding(DriveStatus.State.FAILING, Reason.of(failed), found.id());
    }
  }
}
