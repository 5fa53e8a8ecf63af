package coffer.node.index.log;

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
 */
public record PeerTransport(
    InetSocketAddress address, SSLContext tls, Function<String, Optional<LogPeer>> locations) {
  /** One that dials the addresses in the configurations. */
  public PeerTransport(InetSocketAddress address, SSLContext tls) {
    this(address, tls, _ -> Optional.empty());
  }
}
