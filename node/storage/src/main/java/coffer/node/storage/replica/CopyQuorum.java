package coffer.node.storage.replica;

import coffer.node.peer.Member;
import java.util.List;

/**
 * The flushed copies that make a blob durable: two, unless only one is possible, on enough nodes
 * and in enough zones.
 *
 * @param possible number of copies that have a drive
 * @param spare see {@link MinRedundancy}
 */
record CopyQuorum(int possible, int nodes, int zones, int spare) {
  private static final int COPIES = 2;

  CopyQuorum(int possible, int nodes, int zones) {
    this(possible, nodes, zones, 0);
  }

  /**
   * @param holders the node of each copy
   */
  boolean holds(List<Member> holders) {
    return holders.size() >= Math.min(COPIES, possible)
        && holders.size() > spare
        && holders.stream().map(Member::nodeId).distinct().count() >= nodes
        && holders.stream().map(Member::zone).distinct().count() >= zones;
  }

  /** After a node has had no drive for a further copy. A lone node goes on with its last drive. */
  CopyQuorum withoutDrive() {
    return new CopyQuorum(possible - 1, nodes, zones, spare);
  }
}
