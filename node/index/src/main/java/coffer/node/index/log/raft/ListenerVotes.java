package coffer.node.index.log.raft;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a listener vote when a candidate asks it, which Ratis 3.3 refuses.
 *
 * <p>A candidate asks only the voters of its own configuration, so this listener is being promoted
 * or demoted. Ratis changes its role only after a promotion has been committed. If the leader fails
 * before that, the next one may need this vote, for example three of four while a dead voter is
 * being replaced. In Raft any replica may vote, whatever its own log says about the members.
 */
final class ListenerVotes {
  private static final Method CHANGE_ROLE =
      RatisInternals.method("RoleInfo", "transitionRole", RaftPeerRole.class);

  private static final Field STARTED = RatisInternals.field("RaftServerImpl", "startComplete");
  private static final Method START_AS =
      RatisInternals.method("RaftServerImpl", "startAsPeer", RaftPeerRole.class);

  private ListenerVotes() {}

  /**
   * Answers as a follower. A replica whose log has its promotion remains one, so that it can also
   * stand for election: it may have more entries than all other voters.
   */
  static RequestVoteReplyProto vote(
      RaftServer server, RaftServer.Division division, RequestVoteRequestProto request)
      throws IOException {
    finishStart(division);
    boolean listened = changeRole(division, RaftPeerRole.LISTENER, RaftPeerRole.FOLLOWER);
    try {
      return server.requestVote(excusingUncountedEntries(division, request));
    } finally {
      synchronized (division) {
        var asVoter = division.getRaftConf().getPeer(division.getId(), RaftPeerRole.FOLLOWER);
        if (listened && asVoter == null) {
          changeRole(division, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
        }
      }
    }
  }

  /**
   * A demoted replica may be the only survivor with the entry that ends its demotion. It cannot
   * stand for election, and the others still need its vote. Its copies of that entry and of later
   * ones count for no commit, so a candidate that lacks only these is treated as up to date. If
   * they were committed, a majority of the remaining voters has them and refuses the candidate.
   */
  private static RequestVoteRequestProto excusingUncountedEntries(
      RaftServer.Division division, RequestVoteRequestProto request) {
    var configuration = division.getRaftConf();
    long counted = configuration.getLogEntryIndex() - 1;
    if (counted < 0 || configuration.getPeer(division.getId(), RaftPeerRole.FOLLOWER) != null) {
      return request;
    }
    var required = division.getRaftLog().getTermIndex(counted);
    var own = division.getRaftLog().getLastEntryTermIndex();
    var offered = TermIndex.valueOf(request.getCandidateLastEntry());
    if (required == null
        || own == null
        || offered.compareTo(required) < 0
        || offered.compareTo(own) > 0) {
      return request;
    }
    // With equal logs, Ratis refuses unless this replica is a voter.
    var ahead = TermIndex.valueOf(own.getTerm(), own.getIndex() + 1);
    return request.toBuilder().setCandidateLastEntry(ahead.toProto()).build();
  }

  /**
   * A replica that has restarted as a voter in only one half of a joint configuration waits for a
   * leader before it answers anything else. No leader may be possible without its vote.
   */
  private static void finishStart(RaftServer.Division division) {
    synchronized (division) {
      if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING
          && ((AtomicBoolean) RatisInternals.get(STARTED, division)).get()
          && division.getRaftConf().getPeer(division.getId(), RaftPeerRole.FOLLOWER) != null) {
        RatisInternals.call(START_AS, division, RaftPeerRole.LISTENER);
      }
    }
  }

  /** Ratis runs the same thread in both roles, and changes roles under the division's lock. */
  private static boolean changeRole(
      RaftServer.Division division, RaftPeerRole from, RaftPeerRole to) {
    synchronized (division) {
      if (division.getInfo().getCurrentRole() != from) {
        return false;
      }
      RatisInternals.call(CHANGE_ROLE, RatisInternals.role(division), to);
      return true;
    }
  }
}
