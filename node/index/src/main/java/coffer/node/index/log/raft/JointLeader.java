package coffer.node.index.log.raft;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Lets a leader start that was elected during a change of members, which Ratis 3.3 cannot.
 *
 * <p>A new leader makes a log appender for each other voter and then for each listener, in both
 * halves of a joint configuration. A replica that is being promoted or demoted is on both lists.
 * Ratis refuses its second appender, and the group stays without a leader, because every winner of
 * an election fails in the same way. If the leader itself is being promoted, it is on the list of
 * listeners, and would count itself as a follower that has no entries.
 */
final class JointLeader {
  private static final Field SENDERS = RatisInternals.field("LeaderStateImpl", "senders");
  private static final Field SENDER_LIST =
      RatisInternals.field("LeaderStateImpl$SenderList", "senders");
  private static final Field FOLLOWERS = RatisInternals.field("LeaderStateImpl", "followerInfoMap");
  private static final Field FOLLOWER_MAP =
      RatisInternals.field("LeaderStateImpl$FollowerInfoMap", "map");

  private final LeaderState leader;

  JointLeader(LeaderState leader) {
    this.leader = leader;
  }

  /** Makes the leader forget its appender for a replica, and returns it if there was one. */
  List<LogAppender> removeAppender(RaftPeerId peer) {
    var all = (List<?>) RatisInternals.get(SENDER_LIST, RatisInternals.get(SENDERS, leader));
    var removed =
        all.stream()
            .map(LogAppender.class::cast)
            .filter(appender -> appender.getFollowerId().equals(peer))
            .toList();
    all.removeAll(removed);
    return removed;
  }

  /** Keeps a replica from being counted as a follower when the leader looks for a majority. */
  void removeFollower(RaftPeerId peer) {
    ((Map<?, ?>) RatisInternals.get(FOLLOWER_MAP, RatisInternals.get(FOLLOWERS, leader)))
        .remove(peer);
  }
}
