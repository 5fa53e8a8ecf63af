package coffer.node.index.log.raft;

import coffer.node.index.log.LogPeer;
import coffer.node.index.log.RaftTransport;
import coffer.node.peer.PeerNetwork;
import coffer.stage.Reason;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.PeerProxyMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current addresses of peers for the gRPC transport. Ratis 3.3 keeps the first address that it
 * saw of a peer; but the log of a formerly standalone node begins with a configuration without an
 * address, and nodes may move.
 */
final class PeerAddresses {
  static final String KEY = "coffer.addresses";

  private static final Field PEERS = field(PeerProxyMap.class, "peers");
  private static final Field RESET_LOCK = field(PeerProxyMap.class, "resetLock");
  private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);

  private final Function<String, Optional<LogPeer>> locations;
  private final PeerNetwork network;
  private final Map<String, String> current = new ConcurrentHashMap<>();
  private volatile @Nullable GrpcServicesImpl rpc;

  /**
   * @param transport its locations go before the addresses in a configuration
   */
  PeerAddresses(RaftTransport transport) {
    locations = transport.locations();
    network = transport.network();
  }

  void attach(GrpcServices services) {
    rpc = (GrpcServicesImpl) services;
  }

  /** Whether a peer has its port open, even if its process is paused. Blocks for a moment. */
  boolean listens(String peer) {
    var address = current.get(peer);
    try {
      return address != null && network.listens(NetUtils.createSocketAddr(address));
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Replaces the connection to a peer. The old one takes seconds to close, in the background. */
  void reconnect(String peer) {
    var services = rpc;
    if (services != null) {
      Thread.startVirtualThread(() -> services.getProxies().resetProxy(RaftPeerId.valueOf(peer)));
    }
  }

  /** Closes connections to outdated addresses. */
  synchronized void update(Iterable<RaftPeer> peers) {
    var services = rpc;
    if (services == null) {
      return;
    }
    for (var peer : peers) {
      var address =
          locations
              .apply(peer.getId().toString())
              .map(RatisPeers::address)
              .orElse(peer.getAddress());
      if (address != null && !address.isEmpty() && !peer.getId().equals(services.getId())) {
        current.put(peer.getId().toString(), address);
        update(services.getProxies(), peer, address);
      }
    }
  }

  private static void update(PeerProxyMap<?> proxies, RaftPeer peer, String address) {
    try {
      var known = (Map<?, ?>) PEERS.get(proxies);
      // Under the lock with which Ratis replaces a connection, so that none is made in between.
      synchronized (RESET_LOCK.get(proxies)) {
        var present = known.get(peer.getId());
        if (present != null && !address.equals(dialled(present).getAddress())) {
          known.remove(peer.getId());
          Thread.startVirtualThread(() -> close(present));
        }
        proxies.addRaftPeers(List.of(RaftPeer.newBuilder(peer).setAddress(address).build()));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Takes seconds if another node answers at the old address. */
  private static void close(Object peerAndProxy) {
    try {
      var end = peerAndProxy.getClass().getDeclaredMethod("setNullProxyAndClose");
      end.setAccessible(true);
      if (((Optional<?>) end.invoke(peerAndProxy)).orElse(null) instanceof Closeable connection) {
        connection.close();
      }
    } catch (IOException | ReflectiveOperationException failed) {
      LOG.warn("cannot close the connection to an old address: {}", Reason.of(failed));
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
