package coffer.node.folder;

import coffer.logfile.PinnedFolder;
import coffer.node.config.VitalFiles;
import coffer.node.storage.drive.DriveStatus;
import coffer.node.storage.drive.Drives;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;

/** Mends the {@link VitalFiles} of a running node, before a second fault can meet the first. */
public final class VitalFileWatch {
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private VitalFileWatch() {}

  /**
   * @param home the folder that the node runs from
   * @param onHost replaces what the host folder has lost
   */
  public static Worker start(Path home, Drives drives, Runnable onHost, Workers workers) {
    var pinnedHome = new PinnedFolder(home);
    return workers.every(
        PAUSE,
        "check of the vital files",
        () -> {
          if (!pinnedHome.isReplaced()) {
            check(home);
            onHost.run();
          }
          for (var drive : drives.status()) {
            // A damaged file may be the very reason why a drive is failing.
            boolean usable =
                drive.state().inService() || drive.state() == DriveStatus.State.FAILING;
            if (usable && !drive.path().equals(home)) {
              check(drive.path());
            }
          }
        });
  }

  private static void check(Path folder) {
    VitalFiles.mend(folder);
    VitalFiles.protectChecked(folder);
  }
}
