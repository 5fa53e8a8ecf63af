package coffer.bench.overload;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What all servers of a benchmark have in common.
 *
 * @param parent of their temporary folders
 * @param host the address at which they listen
 * @param drives the number of drives of each node
 * @param budgetMib the memory budget of each node of Coffer
 * @param spaceBytes by how much the free space of the parent may shrink
 */
public record Setup(
    Path parent, String host, boolean tls, int drives, long budgetMib, long spaceBytes) {
  public Setup {
    if (!Files.isDirectory(parent)) {
      throw new IllegalArgumentException("--folder " + parent + " is not a folder");
    }
  }
}
