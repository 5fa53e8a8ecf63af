package coffer.node.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Recognizes a file system that is mounted read-only, or that the kernel has closed to writes. */
public final class ReadOnlyMount {

  /** Every folder of a store has one of these. None is locked, so closing it releases no lock. */
  private static final List<String> TRIAL_FILES = List.of("part", "identity", "drive", "roster");

  private ReadOnlyMount() {}

  /**
   * Whether a data folder, one of its parts or a drive is on such a file system. Writes nothing.
   */
  public static boolean holds(Path folder) {
    try {
      folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
      // After an error, ext4 refuses writes without changing the flags of its mount.
      var trial =
          TRIAL_FILES.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
      if (trial.isPresent()) {
        FileChannel.open(trial.get(), StandardOpenOption.WRITE).close();
      }
      return false;
    } catch (IOException failed) {
      return DiskErrors.isReadOnly(failed);
    }
  }
}
