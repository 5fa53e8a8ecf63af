package coffer.node.config;

import coffer.vital.VitalFile;
import java.nio.file.Path;

/** Where the drives of a standalone node have their roster and their mirror. */
public final class MirrorPaths {
  private static final String MIRROR = "mirror";

  private MirrorPaths() {}

  /** The file that says which drives have the current keys, log and index. */
  public static Path roster(Path drive) {
    return drive.resolve("roster");
  }

  /** The folder of the mirror on a drive other than the data folder. */
  public static Path mirror(Path drive) {
    return drive.resolve(MIRROR);
  }

  /** Whether a folder is the mirror on a drive. */
  public static boolean isMirror(Path folder) {
    return folder.endsWith(MIRROR) && VitalFile.exists(roster(folder.resolveSibling("")));
  }

  /** Whether a folder with keys, log and index is one of several. */
  public static boolean isMirrored(Path folder) {
    return VitalFile.exists(roster(folder)) || isMirror(folder);
  }
}
