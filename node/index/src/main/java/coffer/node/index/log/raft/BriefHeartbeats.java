package coffer.node.index.log.raft;

import java.util.List;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Shortens the heartbeats to one follower while its group is idle. Ratis puts the commit index of
 * every replica into every message, so a leader's traffic would grow with the square of the
 * cluster's size.
 *
 * <p>Followers need those indexes to notice a replica that has lost entries. So every change is
 * sent in full, and the voters are always listed. The listeners are repeated one at a time, for a
 * follower that missed the change. Safe for use by several threads.
 */
final class BriefHeartbeats {
  private final Predicate<RaftPeerId> isVoter;

  // Guarded by this.
  private List<CommitInfoProto> lastSent = List.of();
  private int turn;

  BriefHeartbeats(Predicate<RaftPeerId> isVoter) {
    this.isVoter = isVoter;
  }

  synchronized AppendEntriesRequestProto shorten(AppendEntriesRequestProto request) {
    var commits = request.getCommitInfosList();
    if (request.getEntriesCount() > 0 || commits.isEmpty() || !commits.equals(lastSent)) {
      lastSent = commits;
      return request;
    }
    turn = (turn + 1) % commits.size();
    var brief = request.toBuilder().clearCommitInfos();
    for (int at = 0; at < commits.size(); at++) {
      var commit = commits.get(at);
      if (at == turn || isVoter.test(RaftPeerId.valueOf(commit.getServer().getId()))) {
        brief.addCommitInfos(commit);
      }
    }
    return brief.build();
  }
}
