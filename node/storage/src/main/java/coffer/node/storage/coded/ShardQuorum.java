package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Placement;
import java.util.HashMap;
import java.util.List;

/**
 * The flushed shards that make a blob durable: those that leave k after the loss of any one domain.
 *
 * @param spare the least number of shards beyond k, from the setting {@code min-redundancy}
 */
record ShardQuorum(Code code, Domain domain, int spare) {

  /** What an acknowledged write survives the loss of. */
  enum Domain {
    ZONE,
    NODE,
    DRIVE
  }

  /** The quorum that keeps the promise of copies among the same nodes. */
  static ShardQuorum like(Placement.Plan copies, Code code, int spare) {
    if (copies.ackZones() > 1) {
      return new ShardQuorum(code, Domain.ZONE, spare);
    }
    return new ShardQuorum(code, copies.acks() > 1 ? Domain.NODE : Domain.DRIVE, spare);
  }

  /**
   * @param holders the node of each of some distinct shards
   */
  boolean holds(List<Member> holders) {
    int most = spare;
    var counts = new HashMap<String, Integer>();
    for (var holder : holders) {
      int together =
          switch (domain) {
            case ZONE -> counts.merge(holder.zone(), 1, Integer::sum);
            case NODE -> counts.merge(holder.nodeId(), 1, Integer::sum);
            case DRIVE -> 1;
          };
      most = Math.max(most, together);
    }
    return holders.size() - most >= code.data();
  }
}
