package coffer.node.index.log.raft;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * The gRPC transport of Ratis with mutual TLS, extended by {@link FollowerProgress} and {@link
 * PeerAddresses}.
 *
 * <p>Public with a public constructor, since Ratis instantiates it by class name.
 */
public final class MutualTlsRpc implements RpcType {
  static final String TLS_KEY = "coffer.tls";

  @Override
  public String name() {
    return MutualTlsRpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    private final FollowerProgress followers;
    private final GatedServer gates;
    private final PeerAddresses addresses;
    private final SSLContext tls;

    Factory(Parameters parameters) {
      super(parameters);
      tls = parameters.getNonNull(TLS_KEY, SSLContext.class);
      gates = parameters.getNonNull(GatedServer.KEY, GatedServer.class);
      followers = parameters.getNonNull(FollowerProgress.KEY, FollowerProgress.class);
      addresses = parameters.getNonNull(PeerAddresses.KEY, PeerAddresses.class);
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      // With its first engine, Netty loads hundreds of BouncyCastle's classes. That must not wait
      // for the first connection, whose leader expects an answer within seconds.
      sslContext(/* client= */ false).newEngine(ByteBufAllocator.DEFAULT);
      var rpc =
          GrpcServicesImpl.newBuilder()
              .setServer(AddresseeCheck.around(gates.around(server)))
              .setCustomizer(GrpcServices.Customizer.getDefaultInstance())
              .setServerSslContextForServer(sslContext(/* client= */ false))
              .setServerSslContextForClient(sslContext(/* client= */ true))
              .build();
      addresses.attach(rpc);
      return rpc;
    }

    /** The contexts that Ratis would build check a peer only in the handshake. */
    private SslContext sslContext(boolean client) {
      return new JdkSslContext(
          tls,
          client,
          /* ciphers= */ null,
          IdentityCipherSuiteFilter.INSTANCE,
          GrpcUtil.ALPN,
          ClientAuth.REQUIRE,
          new String[] {"TLSv1.3"},
          /* startTls= */ false);
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
      var joint = new JointLeader(leader);
      if (follower.getId().equals(division.getId())) {
        joint.removeFollower(follower.getId());
        return new GrpcLogAppender(division, leader, follower) {
          @Override
          public void run() {
            joint.removeAppender(getFollowerId());
          }
        };
      }
      joint.removeAppender(follower.getId()).forEach(LogAppender::stopAsync);
      var appender =
          new Appender(division, followers.watch(division, leader, follower), follower, gates);
      followers.announceWith(
          division.getMemberId().getGroupId(), follower.getId(), appender::announceCommit);
      return appender;
    }
  }

  /**
   * A log appender that waits for its own log's truncation, polls a follower less often while that
   * installs a snapshot, sends fewer heartbeats to a listener that has nothing to learn, and sends
   * each {@link CommitNotice}.
   */
  private static final class Appender extends GrpcLogAppender {
    private static final long SNAPSHOT_PAUSE_MS = 50;
    private static final long TRUNCATION_POLL_NANOS = 5_000_000;
    private static final long LISTENER_EXTRA_MS = 500;

    private final GatedServer gates;
    private final CommitNotice notice = new CommitNotice();

    private long lastAsked = System.nanoTime() - SNAPSHOT_PAUSE_MS * 1_000_000;

    Appender(
        RaftServer.Division division,
        LeaderState leader,
        FollowerInfo follower,
        GatedServer gates) {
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

    private void announceCommit(long index) {
      if (index > getFollower().getCommitIndex()) {
        notice.want(Math.min(index, getRaftLog().getLastCommittedIndex()));
        notifyLogAppender();
      }
    }

    @Override
    public boolean shouldSendAppendEntries() {
      return notice.isDue(getFollower().getMatchIndex(), getFollower().getCommitIndex())
          || super.shouldSendAppendEntries();
    }

    /**
     * A notice names the last acknowledged entry as the previous one, so the follower commits up to
     * there without waiting for later entries. The heartbeats of Ratis name none while entries are
     * in flight, and then commit nothing.
     */
    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat)
        throws RaftLogIOException {
      long matched = getFollower().getMatchIndex();
      if (!notice.isDue(matched, getFollower().getCommitIndex())) {
        return super.newAppendEntriesRequest(call, heartbeat);
      }
      notice.sent(Math.min(matched, getRaftLog().getLastCommittedIndex()));
      return getLeaderState()
          .newAppendEntriesRequestProto(
              getFollower(), List.of(), getRaftLog().getTermIndex(matched), call);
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
}
