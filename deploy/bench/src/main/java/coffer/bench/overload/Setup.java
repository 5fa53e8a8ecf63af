package coffer.bench.overload;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What all servers of a benchmark have in common.
 *
 * @param parent of their temporary folders
 * @param host the address at which they listen
 * @param budgetMib the memory budget of each node of Coffer
 * @param spaceBytes by how much the free space of the parent may shrink
 */
public record Setup(Path parent, String host, boolean tls, long budgetMib, long spaceBytes) {
  /** The drives of each node. */
  static final int DRIVES = 3;

  public Setup {
    if (!Files.isDirectory(parent)) {
      throw new IllegalArgumentException("--folder " + parent + " is not a folder");
    }
  }
}
