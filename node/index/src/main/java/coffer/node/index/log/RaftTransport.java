package coffer.node.index.log;

import coffer.node.peer.PeerNetwork;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * The transport between voters: gRPC with mutual TLS.
 *
 * @param address where this node listens: loopback or a private address
 * @param tls has this node's certificate, and accepts only the cluster's members
 * @param locations where a replica is now, by its id; if empty, where its group's configuration
 *     says
 * @param network tells whether a leader that is silent still has its port open
 */
public record RaftTransport(
    InetSocketAddress address,
    SSLContext tls,
    Function<String, Optional<LogPeer>> locations,
    PeerNetwork network) {
  /** One that dials the addresses in the configurations. */
  public RaftTransport(InetSocketAddress address, SSLContext tls) {
    this(address, tls, _ -> Optional.empty(), PeerNetwork.SOCKETS);
  }
}
