package coffer.node.folder.mirror;

import java.nio.file.Path;
import java.util.List;

/**
 * The mirrors of a standalone node's keys, log and index.
 *
 * @param fromMirror whether the node runs from a mirror
 * @param dataFolderCurrent whether the data folder has every acknowledged write
 * @param wanted number of mirrors, beside the folder that the node runs from
 * @param current their folders, without those that are known to be damaged
 * @param spareDrives number of drives that the next start can do without, by the roster
 * @param diverged whether a drive has another history, so that nothing is written or deleted
 */
public record MirrorStatus(
    boolean fromMirror,
    boolean dataFolderCurrent,
    int wanted,
    List<Path> current,
    int spareDrives,
    boolean diverged) {
  public MirrorStatus {
    current = List.copyOf(current);
  }

  /** Of a node with one history, and no drives but these. */
  public MirrorStatus(
      boolean fromMirror, boolean dataFolderCurrent, int wanted, List<Path> current) {
    this(fromMirror, dataFolderCurrent, wanted, current, (current.size() + 1) / 2, false);
  }
}
