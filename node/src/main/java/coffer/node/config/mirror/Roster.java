package coffer.node.config.mirror;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * The statement of which drives have every acknowledged write. All drives in service hold it, not
 * only those with a mirror, so that any half of them knows that a drive was left behind.
 *
 * @param epoch rises with each roster
 * @param floor an epoch that each current drive has stored; one with less is an older copy
 * @param home the drive that the node runs from
 * @param current the home, and the drives with a current mirror
 * @param drives the drives that get this roster: their folders by their ids
 */
record Roster(
    Owner owner,
    long epoch,
    long floor,
    String home,
    Set<String> current,
    Map<String, Path> drives) {

  /** The ids of the store and of the node. */
  record Owner(String store, String node) {}

  Roster {
    current = Set.copyOf(current);
    drives = Map.copyOf(drives);
  }

  /** Whether each of the two was written without any drive of the other. */
  boolean isApartFrom(Roster other) {
    return Collections.disjoint(drives.keySet(), other.drives.keySet());
  }
}
