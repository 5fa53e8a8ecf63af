package coffer.node.folder.mirror;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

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
    Map<String, Path> drives,
    Lineage lineage) {

  /** The ids of the store and of the node. */
  record Owner(String store, String node) {}

  Roster {
    current = Set.copyOf(current);
    drives = Map.copyOf(drives);
  }

  Roster with(Lineage changed) {
    return new Roster(owner, epoch, floor, home, current, drives, changed);
  }

  /**
   * Whether a drive with the other roster knows of writes that this history lacks. Drives that have
   * run without any of these may hold such writes without knowing.
   *
   * @param reached the position that this drive knows to be acknowledged
   */
  boolean isRivalledBy(Roster other, long reached) {
    if (lineage.hasGivenUp(other.lineage)) {
      return false;
    }
    var shared = lineage.sharedWith(other.lineage);
    boolean apart =
        !lineage.descendsFrom(other.lineage)
            && Collections.disjoint(drives.keySet(), other.drives.keySet());
    return apart || (shared.isPresent() ? reached > shared.getAsLong() : other.epoch > epoch);
  }

  /** Whether these are most of the drives, and most of the current ones. */
  boolean isMajority(Set<String> present) {
    return Stream.of(current, drives.keySet())
        .allMatch(ids -> 2 * ids.stream().filter(present::contains).count() > ids.size());
  }
}
