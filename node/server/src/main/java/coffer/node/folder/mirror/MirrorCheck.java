package coffer.node.folder.mirror;

import java.nio.file.Path;

/** The result of reading the keys, log and index of one mirror. */
public sealed interface MirrorCheck {
  /** A node can start from it. */
  record Sound(Path folder) implements MirrorCheck {}

  /** It no longer counts, and is rebuilt. */
  record Damaged(Path folder, String reason) implements MirrorCheck {}

  /** The check did not come to its end. */
  record Unfinished(Path folder, String reason) implements MirrorCheck {}
}
