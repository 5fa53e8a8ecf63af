package coffer.node.index.log.raft;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/**
 * A log appender that waits for its own log's truncation, polls a follower less often while that
 * installs a snapshot, sends fewer heartbeats to a listener that has nothing to learn, sends each
 * {@link CommitNotice} and {@link EntryRepetition}, and ends a {@link StalledStream}.
 */
final class FollowerAppender extends GrpcLogAppender {
  private static final long SNAPSHOT_PAUSE_MS = 50;
  private static final long TRUNCATION_POLL_NANOS = 5_000_000;
  private static final long LISTENER_EXTRA_MS = 500;

  private final GatedServer gates;
  private final CommitNotice notice = new CommitNotice();
  private final EntryRepetition repetition = new EntryRepetition();

  private final StalledStream stalled = new StalledStream();
  private long lastAsked = System.nanoTime() - SNAPSHOT_PAUSE_MS * 1_000_000;

  FollowerAppender(
      RaftServer.Division division, LeaderState leader, FollowerInfo follower, GatedServer gates) {
    super(division, leader, follower);
    this.gates = gates;
  }

  /**
   * A new leader with a queued truncation would count its own copies as flushed, so it sends
   * nothing until then.
   */
  @Override
  public void run() throws IOException {
    gates.recordVote(getServer());
    while (isRunning() && gates.awaitsTruncation(getServer())) {
      LockSupport.parkNanos(TRUNCATION_POLL_NANOS);
    }
    super.run();
  }

  void announceCommit(long index) {
    if (index > getFollower().getCommitIndex()) {
      notice.want(Math.min(index, getRaftLog().getLastCommittedIndex()));
      notifyLogAppender();
    }
  }

  /**
   * Ratis also says yes while it has no connection. With nothing to send it then opens none, and
   * asks again at once, which keeps a core busy until the next heartbeat.
   */
  @Override
  public boolean shouldSendAppendEntries() {
    var follower = getFollower();
    long silentMs = follower.getLastRpcResponseTime().elapsedTimeMs();
    if (stalled.isDue(
        follower.getMatchIndex(), getRaftLog().getNextIndex() - 1, silentMs, System.nanoTime())) {
      StalledStream.cancel(this);
    }
    return notice.isDue(getFollower().getMatchIndex(), getFollower().getCommitIndex())
        || hasAppendEntries()
        || getHeartbeatWaitTimeMs() <= 0;
  }

  /**
   * A notice names the last acknowledged entry as the previous one, so the follower commits up to
   * there without waiting for later entries. The heartbeats of Ratis name none while entries are in
   * flight, and then commit nothing.
   */
  @Override
  public AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat)
      throws RaftLogIOException {
    repeatIfUnacknowledged();
    long matched = getFollower().getMatchIndex();
    if (!notice.isDue(matched, getFollower().getCommitIndex())) {
      var request = super.newAppendEntriesRequest(call, heartbeat);
      if (request != null && request.getEntriesCount() > 0) {
        stalled.sending(matched, System.nanoTime());
      }
      return request;
    }
    notice.sent(Math.min(matched, getRaftLog().getLastCommittedIndex()));
    return getLeaderState()
        .newAppendEntriesRequestProto(
            getFollower(), List.of(), getRaftLog().getTermIndex(matched), call);
  }

  private void repeatIfUnacknowledged() {
    var follower = getFollower();
    long last = getRaftLog().getNextIndex() - 1;
    if (hasPendingDataRequests()
        || follower.getNextIndex() <= last
        || follower.getMatchIndex() >= last) {
      repetition.reset();
      return;
    }
    long now = System.nanoTime();
    if (repetition.isDue(last, follower.getLastRpcResponseTime().elapsedTimeMs(), now)
        && (last == 0 || getPrevious(last) != null)) {
      follower.setNextIndex(last);
      repetition.reset();
    }
  }

  /** Only voters hold elections, so nothing depends on how soon a listener misses its leader. */
  @Override
  public long getHeartbeatWaitTimeMs() {
    long usual = super.getHeartbeatWaitTimeMs();
    // Zero is also how Ratis asks for a heartbeat at once.
    return usual != 0 && isIdleListener() ? usual + LISTENER_EXTRA_MS : usual;
  }

  private boolean isIdleListener() {
    var configuration = getServer().getRaftConf();
    return getFollower().getCommitIndex() + 1 >= getRaftLog().getNextIndex()
        && configuration.getPeer(getFollowerId(), RaftPeerRole.FOLLOWER) == null
        && configuration.getPeer(getFollowerId(), RaftPeerRole.LISTENER) != null;
  }

  /** Called once per round, by this appender's thread only. */
  @Override
  @SuppressWarnings("NullAway") // the library's contract: null for no need
  public TermIndex shouldNotifyToInstallSnapshot() {
    var first = super.shouldNotifyToInstallSnapshot();
    if (first != null) {
      var elapsed = (System.nanoTime() - lastAsked) / 1_000_000;
      try {
        Thread.sleep(Math.max(0, SNAPSHOT_PAUSE_MS - elapsed));
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
      }
      lastAsked = System.nanoTime();
    }
    return first != null && lacksEntryBefore(first)
        ? TermIndex.valueOf(first.getTerm(), first.getIndex() + 1)
        : first;
  }

  /**
   * Whether the follower needs the first entry, which cannot be sent without the term of the one
   * before. Told that the log begins there, it would answer for ever that it needs no snapshot.
   */
  private boolean lacksEntryBefore(TermIndex first) {
    long next = getFollower().getNextIndex();
    return next > 0 && next == first.getIndex() && getPrevious(next) == null;
  }
}
