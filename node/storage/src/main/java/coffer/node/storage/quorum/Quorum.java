package coffer.node.storage.quorum;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/**
 * The flushed pieces that make a blob durable: those that leave k after the loss of any one failure
 * domain. For copies, that means two in different domains.
 *
 * @param data k, the number of pieces that a read needs; 1 for copies
 * @param spare the least number of pieces beyond k, from the setting {@code min-redundancy}
 * @param drives the number of pieces for which there is a drive
 */
public record Quorum(int data, Domain domain, int spare, int drives) {
  /** What an acknowledged write survives the loss of. */
  public enum Domain {
    ZONE,
    NODE,
    DRIVE;

    /** The domain follows from the members alone, so that no layout can weaken it. */
    public static Domain of(Placement.Plan byHash) {
      if (byHash.ackZones() > 1) {
        return ZONE;
      }
      return byHash.acks() > 1 ? NODE : DRIVE;
    }
  }

  /**
   * Whether these pieces are enough.
   *
   * @param holders the node of each piece
   */
  public boolean holds(List<Member> holders) {
    if (holders.size() < data) {
      return false;
    }
    int mayBeLost =
        switch (domain) {
          case ZONE -> mostInOne(holders, Member::zone);
          case NODE -> mostInOne(holders, Member::nodeId);
          // A single node that is down to one drive goes on with one copy.
          case DRIVE -> drives > 1 ? 1 : 0;
        };
    return holders.size() - Math.max(mayBeLost, spare) >= data;
  }

  private static int mostInOne(List<Member> holders, Function<Member, String> domain) {
    var counts = new HashMap<String, Integer>();
    int most = 0;
    for (var holder : holders) {
      most = Math.max(most, counts.merge(domain.apply(holder), 1, Integer::sum));
    }
    return most;
  }

  /** Whether the pieces are shards of an erasure code. */
  public boolean isCoded() {
    return data > 1;
  }

  /** The quorum after a node has had no drive for one of its pieces. */
  public Quorum withoutDrive() {
    return new Quorum(data, domain, spare, drives - 1);
  }

  /** The quorum that the blob would need if it started again, which it does as copies. */
  Quorum ofCopies() {
    return new Quorum(1, domain, spare, drives);
  }
}
