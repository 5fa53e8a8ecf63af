package coffer.node.peer;

import coffer.node.peer.tls.NodeTls;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * The network between nodes. A real node has {@link #SOCKETS}; the simulation gives its nodes
 * another. Pools, timeouts, gates and routes are above it, and so the same for both.
 */
public interface PeerNetwork {
  /** TCP with mutual TLS. */
  PeerNetwork SOCKETS = new SocketNetwork(PeerChannelInitializer.WAIT_MAX);

  /** An open port for the calls of other nodes. */
  interface Listener {
    int port();

    /** Waits briefly for calls in progress, then closes their connections. Blocks. */
    void close();
  }

  /** Connections that are made only to learn whether they can be. */
  interface Dials<K> extends Closeable {
    /** Waits until all are connected or have failed, but no longer than so long. */
    Set<K> unconnectedAfter(Duration wait) throws IOException;
  }

  /** Creates a connection for calls to another node. */
  PeerConnection unconnected() throws IOException;

  /**
   * Opens the port for the calls of other nodes.
   *
   * @param port 0 for any free one
   */
  Listener listen(NodeTls tls, String host, int port, PeerChannel.Calls calls) throws IOException;

  /**
   * Makes one call over a connection of its own, to whichever node has the address. Blocks.
   *
   * @param tls decides which server to trust, and whether to show a certificate
   * @param timeoutMillis for connecting, and for each wait for data
   * @throws PeerException when the node refuses
   */
  byte[] post(SSLContext tls, String host, int port, String path, byte[] body, int timeoutMillis)
      throws IOException;

  /** Whether a process has the port open, even a paused one. Blocks for a moment. */
  boolean listens(InetSocketAddress port);

  /** Begins to connect to all these ports at once. */
  <K> Dials<K> dial(Map<K, InetSocketAddress> ports) throws IOException;
}
