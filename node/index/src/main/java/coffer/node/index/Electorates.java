package coffer.node.index;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The groups that have too few voters with room on their disks to elect another leader. The health
 * of the node writes it, and a leader whose own disk is full reads it before it resigns. Never
 * blocks.
 */
public final class Electorates {
  private final Set<String> withoutMajority = ConcurrentHashMap.newKeySet();

  Electorates() {}

  /** Records the latest finding about a group. */
  public void note(String group, boolean canElect) {
    if (canElect) {
      withoutMajority.remove(group);
    } else {
      withoutMajority.add(group);
    }
  }

  boolean canElect(String group) {
    return !withoutMajority.contains(group);
  }
}
