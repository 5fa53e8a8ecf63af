package coffer.node.storage.write;

import coffer.node.peer.Member;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;

/**
 * The last check before a blob is acknowledged. It takes away each failure domain in turn and
 * counts the flushed pieces that are left. It shares no code with the plans and quorums of the
 * writers, so that one bug cannot pass both.
 *
 * @param members the nodes of the blob's scope when its write began
 * @param spare the setting {@code min-redundancy}
 */
record QuorumCheck(List<Member> members, int spare, Violations violations) {
  /** The number of zones from which on an acknowledged write survives the loss of one. */
  private static final int ZONES_MIN = 3;

  /** Reports a violation and fails, unless the flushed pieces make the blob durable. */
  void require(String blobId, FlushedPieces flushed) {
    if (!isDurable(flushed)) {
      throw violations.report(
          Invariant.WRITE_HAS_QUORUM,
          "blob %s would be acknowledged with pieces on %s, of which a read needs %d"
              .formatted(
                  blobId,
                  flushed.holders().stream().map(Member::nodeId).toList(),
                  flushed.needed()));
    }
  }

  boolean isDurable(FlushedPieces flushed) {
    return flushed.holders().size() >= flushed.needed() + spare
        && (survivesLossOf(Member::nodeId, flushed) || count(Member::nodeId) == 1)
        && (survivesLossOf(Member::zone, flushed) || count(Member::zone) < ZONES_MIN);
  }

  private static boolean survivesLossOf(Function<Member, String> domain, FlushedPieces flushed) {
    for (var lost : flushed.holders()) {
      int left = 0;
      for (var holder : flushed.holders()) {
        left += domain.apply(holder).equals(domain.apply(lost)) ? 0 : 1;
      }
      if (left < flushed.needed()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Counts the domains that take pieces. Joining and leaving nodes do so only if none is active.
   */
  private int count(Function<Member, String> domain) {
    var all = new HashSet<String>();
    var active = new HashSet<String>();
    for (var member : members) {
      all.add(domain.apply(member));
      if (member.state() == Member.State.ACTIVE) {
        active.add(domain.apply(member));
      }
    }
    return active.isEmpty() ? all.size() : active.size();
  }
}
