package coffer.node.index.log.raft;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIndex;

/**
 * The progress of followers, as known to the leaders of this process, with a workaround for Ratis
 * 3.3.
 *
 * <p>Ratis marks a replica as caught up only if it joined as a voter, never if it joined as a
 * listener. A leader treats a replica that is not caught up as bootstrapping, so that it neither
 * votes nor stands for election, even after its promotion to voter; and if it is silent while
 * another one joins, the leader stops replicating to all such replicas. Here every member of the
 * current configuration counts as caught up.
 *
 * <p>Nor does Ratis send entries again that a follower has once acknowledged, so one that went back
 * in time would wait for the next leader. Here its leader forgets what it has acknowledged.
 */
final class FollowerProgress {
  static final String KEY = "coffer.followers";

  private static final Method CATCH_UP = RatisInternals.method("FollowerInfoImpl", "catchUp");
  private static final Field MATCH_INDEX = RatisInternals.field("FollowerInfoImpl", "matchIndex");

  private record Id(RaftGroupId group, RaftPeerId peer) {}

  private final Map<Id, FollowerInfo> infos = new ConcurrentHashMap<>();
  private final Map<Id, LongConsumer> announcers = new ConcurrentHashMap<>();

  /** The last index at which the follower's log matches the leader's; -1 when unknown. */
  long matchIndex(RaftGroupId group, RaftPeerId peer) {
    var info = infos.get(new Id(group, peer));
    return info == null ? -1 : info.getMatchIndex();
  }

  /** Sets what {@link #announceCommit} calls for a follower. */
  void announceWith(RaftGroupId group, RaftPeerId peer, LongConsumer announcer) {
    announcers.put(new Id(group, peer), announcer);
  }

  /** As {@link RatisLog#announceCommit}. */
  void announceCommit(RaftGroupId group, RaftPeerId peer, long index) {
    announcers.getOrDefault(new Id(group, peer), _ -> {}).accept(index);
  }

  LeaderState watch(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    infos.put(new Id(division.getMemberId().getGroupId(), follower.getId()), follower);
    var heartbeats =
        new BriefHeartbeats(
            peer -> division.getRaftConf().getPeer(peer, RaftPeerRole.FOLLOWER) != null);
    return new Watched(division, leader, heartbeats);
  }

  /** Harmless after a reply that was merely late: the next acknowledgement sets it again. */
  private static void lowerMatch(FollowerInfo follower, long index) {
    ((RaftLogIndex) RatisInternals.get(MATCH_INDEX, follower))
        .updateUnconditionally(match -> Math.min(match, index), _ -> {});
  }

  private record Watched(
      RaftServer.Division division, LeaderState leader, BriefHeartbeats heartbeats)
      implements LeaderState {

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequestProto(
        FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long call) {
      if (leader.isFollowerBootstrapping(follower) && isMember(follower)) {
        RatisInternals.call(CATCH_UP, follower);
      }
      return heartbeats.shorten(
          leader.newAppendEntriesRequestProto(follower, entries, previous, call));
    }

    private boolean isMember(FollowerInfo follower) {
      var configuration = division.getRaftConf();
      return configuration.getCurrentPeers(RaftPeerRole.FOLLOWER).stream()
              .anyMatch(peer -> peer.getId().equals(follower.getId()))
          || configuration.getCurrentPeers(RaftPeerRole.LISTENER).stream()
              .anyMatch(peer -> peer.getId().equals(follower.getId()));
    }

    @Override
    public void restart(LogAppender appender) {
      leader.restart(appender);
    }

    @Override
    public void checkHealth(FollowerInfo follower) {
      leader.checkHealth(follower);
    }

    @Override
    public boolean onFollowerTerm(FollowerInfo follower, long term) {
      return leader.onFollowerTerm(follower, term);
    }

    @Override
    public void onFollowerCommitIndex(FollowerInfo follower, long index) {
      leader.onFollowerCommitIndex(follower, index);
    }

    @Override
    public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
      leader.onFollowerSuccessAppendEntries(follower);
    }

    @Override
    public boolean isFollowerBootstrapping(FollowerInfo follower) {
      return leader.isFollowerBootstrapping(follower);
    }

    @Override
    public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
      if (reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY
          && reply.getNextIndex() <= appender.getFollower().getMatchIndex()) {
        lowerMatch(appender.getFollower(), reply.getNextIndex() - 1);
      }
      leader.onAppendEntriesReply(appender, reply);
    }
  }
}
