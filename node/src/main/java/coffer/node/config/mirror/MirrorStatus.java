package coffer.node.config.mirror;

import java.nio.file.Path;
import java.util.List;

/**
 * The mirrors of a standalone node's keys, log and index.
 *
 * @param fromMirror whether the node runs from a mirror
 * @param dataFolderCurrent whether the data folder has every acknowledged write
 * @param wanted number of mirrors, beside the folder that the node runs from
 * @param current their folders
 * @param spareDrives number of drives that the next start can do without, by the roster
 */
public record MirrorStatus(
    boolean fromMirror,
    boolean dataFolderCurrent,
    int wanted,
    List<Path> current,
    int spareDrives) {
  public MirrorStatus {
    current = List.copyOf(current);
  }
}
