package coffer.node.index.log;

import java.net.InetSocketAddress;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/**
 * The transport between voters: gRPC with mutual TLS.
 *
 * @param address where this node listens: loopback or a private address
 * @param keyManager this node's certificate and key
 * @param trustManager trusts only the cluster's own authority
 */
public record PeerTransport(
    InetSocketAddress address, KeyManager keyManager, TrustManager trustManager) {}
