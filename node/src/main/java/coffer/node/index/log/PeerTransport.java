package coffer.node.index.log;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/**
 * The transport between voters: gRPC with mutual TLS.
 *
 * @param address where this node listens: loopback or a private address
 * @param keyManager this node's certificate and key
 * @param trustManager trusts only the cluster's own authority
 * @param locations where a replica is now, by its id; if empty, where its group's configuration
 *     says
 */
public record PeerTransport(
    InetSocketAddress address,
    KeyManager keyManager,
    TrustManager trustManager,
    Function<String, Optional<LogPeer>> locations) {
  /** One that dials the addresses in the configurations. */
  public PeerTransport(
      InetSocketAddress address, KeyManager keyManager, TrustManager trustManager) {
    this(address, keyManager, trustManager, _ -> Optional.empty());
  }
}
