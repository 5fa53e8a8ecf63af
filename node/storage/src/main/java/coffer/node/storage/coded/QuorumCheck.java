package coffer.node.storage.coded;

import coffer.node.peer.Member;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import coffer.node.storage.replica.QuorumWriter.Flushed;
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
  void require(String blobId, Flushed flushed) {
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

  boolean isDurable(Flushed flushed) {
    return flushed.holders().size() >= flushed.needed() + spare
        && (survivesLossOf(Member::nodeId, flushed) || count(Member::nodeId) == 1)
        && (survivesLossOf(Member::zone, flushed) || count(Member::zone) < ZONES_MIN);
  }

  private static boolean survivesLossOf(Function<Member, String> domain, Flushed flushed) {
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
  private long count(Function<Member, String> domain) {
    var active = members.stream().filter(node -> node.state() == Member.State.ACTIVE).toList();
    return (active.isEmpty() ? members : active).stream().map(domain).distinct().count();
  }
}
