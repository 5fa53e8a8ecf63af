package coffer.node.index.log.raft;

import javax.net.ssl.SSLContext;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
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
          new FollowerAppender(
              division, followers.watch(division, leader, follower), follower, gates);
      followers.announceWith(
          division.getMemberId().getGroupId(), follower.getId(), appender::announceCommit);
      return appender;
    }
  }
}
