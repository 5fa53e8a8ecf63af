package coffer.node.index.log.raft;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.PeerProxyMap;
import org.jspecify.annotations.Nullable;

/**
 * The current addresses of peers for the gRPC transport. Ratis 3.3 keeps the first address that it
 * saw of a peer; but the log of a formerly standalone node begins with a configuration without an
 * address, and nodes may move.
 */
final class PeerAddresses {
  static final String KEY = "coffer.addresses";

  private static final Field PEERS = field(PeerProxyMap.class, "peers");

  private volatile @Nullable GrpcServicesImpl rpc;

  void attach(GrpcServices services) {
    rpc = (GrpcServicesImpl) services;
  }

  /** Closes connections to outdated addresses. */
  synchronized void update(Iterable<RaftPeer> peers) {
    var services = rpc;
    if (services == null) {
      return;
    }
    for (var peer : peers) {
      var address = peer.getAddress();
      if (address != null && !address.isEmpty() && !peer.getId().equals(services.getId())) {
        update(services.getProxies(), peer, address);
      }
    }
  }

  private static void update(PeerProxyMap<?> proxies, RaftPeer peer, String address) {
    try {
      var known = (Map<?, ?>) PEERS.get(proxies);
      var present = known.get(peer.getId());
      if (present != null && !address.equals(dialled(present).getAddress())) {
        // Closes the connection; the replacement has no address yet.
        proxies.resetProxy(peer.getId());
        known.remove(peer.getId());
      }
      proxies.addRaftPeers(List.of(peer));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static RaftPeer dialled(Object peerAndProxy) throws IllegalAccessException {
    return (RaftPeer) field(peerAndProxy.getClass(), "peer").get(peerAndProxy);
  }

  private static Field field(Class<?> type, String name) {
    try {
      var field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("unsupported version of Ratis", e);
    }
  }
}
