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
 */
public record MirrorStatus(
    boolean fromMirror, boolean dataFolderCurrent, int wanted, List<Path> current) {
  public MirrorStatus {
    current = List.copyOf(current);
  }
}
