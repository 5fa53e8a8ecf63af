package coffer.node.folder.mirror;

import java.nio.file.Path;

/** A drive of the node, as far as it matters for mirrors. */
public record MirrorDrive(Path path, boolean isDataFolder, Use use) {
  /** What may be done with a drive. */
  public enum Use {
    SERVING,
    /** Keeps its mirror until another drive has one. */
    LEAVING,
    /** Has nothing any more, and may be gone. */
    DRAINED,
    /** Is not written to. */
    OUT
  }
}
