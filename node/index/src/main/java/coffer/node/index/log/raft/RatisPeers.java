package coffer.node.index.log.raft;

import coffer.node.index.log.LogPeer;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The conversion between {@link LogPeer} and the peers of Ratis, which have host and port in one
 * address.
 */
final class RatisPeers {
  private RatisPeers() {}

  static RaftPeer of(LogPeer peer, RaftPeerRole role, int priority) {
    return RaftPeer.newBuilder()
        .setId(RaftPeerId.valueOf(peer.id()))
        .setAddress(address(peer))
        .setStartupRole(role)
        .setPriority(priority)
        .build();
  }

  /** The address; empty for a node that had no transport when it formed the group. */
  static String address(LogPeer peer) {
    if (peer.host().isEmpty()) {
      return "";
    }
    return (peer.host().indexOf(':') < 0 ? peer.host() : "[" + peer.host() + "]")
        + ":"
        + peer.port();
  }

  static List<LogPeer> logPeers(Collection<RaftPeer> peers) {
    return peers.stream().map(RatisPeers::logPeer).toList();
  }

  private static LogPeer logPeer(RaftPeer peer) {
    var address = peer.getAddress();
    var colon = address == null ? -1 : address.lastIndexOf(':');
    if (address == null || colon < 0) {
      return new LogPeer(peer.getId().toString(), "", 0);
    }
    var host = address.substring(0, colon);
    return new LogPeer(
        peer.getId().toString(),
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(address.substring(colon + 1)));
  }
}
