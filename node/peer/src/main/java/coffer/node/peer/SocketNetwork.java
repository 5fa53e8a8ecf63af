package coffer.node.peer;

import coffer.node.peer.tls.NodeTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * The network between real nodes.
 *
 * @param waitMax for which the server waits for a client that is silent
 */
record SocketNetwork(Duration waitMax) implements PeerNetwork {
  private static final int CONNECT_MILLIS = 100;

  /** A proxy accepts for a dead process too, and then closes the connection. */
  private static final int CLOSE_MILLIS = 50;

  @Override
  public PeerConnection unconnected() throws IOException {
    return new TlsConnection();
  }

  @Override
  public Listener listen(NodeTls tls, String host, int port, PeerChannel.Calls calls)
      throws IOException {
    return new TlsListener(tls, host, port, calls, waitMax);
  }

  @Override
  public byte[] post(
      SSLContext tls, String host, int port, String path, byte[] body, int timeoutMillis)
      throws IOException {
    return UnauthenticatedCall.post(tls, host, port, path, body, timeoutMillis);
  }

  /** Whether a process has the port open. Blocks for up to 150 ms. */
  @Override
  public boolean listens(InetSocketAddress port) {
    try (var socket = new Socket()) {
      socket.connect(port, CONNECT_MILLIS);
      socket.setSoTimeout(CLOSE_MILLIS);
      try {
        return socket.getInputStream().read() >= 0;
      } catch (SocketTimeoutException stillOpen) {
        return true;
      }
    } catch (IOException | IllegalArgumentException closed) {
      return false;
    }
  }

  @Override
  public <K> Dials<K> dial(Map<K, InetSocketAddress> ports) throws IOException {
    return SocketDials.begin(ports);
  }
}
