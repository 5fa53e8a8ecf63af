package coffer.node.peer;

import coffer.node.peer.PeerException.Kind;
import coffer.node.peer.tls.NodeTls;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * A client connection to another node, for one exchange at a time. Blocks; {@link #abort} on
 * another thread ends all waits.
 */
final class PeerConnection {
  private static final int BUFFER_BYTES = 16 * 1024;

  private final SocketChannel channel;
  private final long dialled = System.nanoTime();
  private volatile long idleSince = dialled;
  private volatile SSLSocket socket;
  private RecordSocket records;
  private InputStream in = InputStream.nullInputStream();
  private OutputStream out = OutputStream.nullOutputStream();

  @SuppressWarnings("NullAway.Init") // the socket is there after the handshake
  private PeerConnection(SocketChannel channel) {
    this.channel = channel;
  }

  /** Creates an unconnected socket, so that {@link #abort} can already close it. */
  static PeerConnection unconnected() throws IOException {
    return new PeerConnection(SocketChannel.open());
  }

  /**
   * Connects, including the TLS handshake. When this fails, no call was sent.
   *
   * @throws PeerException when the server is another node than {@code to}
   */
  void connect(NodeTls tls, Member to, int timeoutMillis) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    var address = new InetSocketAddress(to.host(), to.port());
    if (address.isUnresolved()) {
      throw new UnknownHostException("unknown host");
    }
    channel.socket().connect(address, timeoutMillis);
    records = new RecordSocket(channel.socket(), channel);
    var made =
        (SSLSocket)
            tls.context().getSocketFactory().createSocket(records, to.host(), to.port(), true);
    made.setSSLParameters(NodeTls.clientParameters());
    made.setUseClientMode(true);
    made.startHandshake();
    var name = NodeTls.peer(made.getSession());
    if (name.filter(found -> found.node().equals(to.nodeId()) && found.zone().equals(to.zone()))
        .isEmpty()) {
      throw new PeerException(
          Kind.UNREACHED, 0, "the address belongs to another node than " + to.nodeId());
    }
    socket = made;
    in = new BufferedInputStream(made.getInputStream(), BUFFER_BYTES);
    out = new BufferedOutputStream(made.getOutputStream(), BUFFER_BYTES);
  }

  /**
   * Sends a call.
   *
   * @param headers further lines of the head, each with its end
   */
  void send(String method, Member to, String path, String headers, byte[] body) throws IOException {
    var head =
        method
            + " "
            + path
            + " HTTP/1.1\r\nHost: "
            + (to.host().indexOf(':') < 0 ? to.host() : "[" + to.host() + "]")
            + ":"
            + to.port()
            + "\r\nContent-Length: "
            + body.length
            + "\r\n"
            + headers
            + "\r\n";
    if (body.length > BUFFER_BYTES) {
      records.inBatches(() -> write(head, body));
    } else {
      write(head, body);
    }
  }

  private void write(String head, byte[] body) throws IOException {
    out.write(head.getBytes(StandardCharsets.US_ASCII));
    out.write(body);
    out.flush();
  }

  AnswerHead readHead() throws IOException {
    return AnswerHead.read(in);
  }

  /** Reads a body of known length. */
  byte[] readBody(byte[] body) throws IOException {
    if (in.readNBytes(body, 0, body.length) < body.length) {
      throw new EOFException("truncated response");
    }
    return body;
  }

  InputStream in() {
    return in;
  }

  /** Limits each wait for data; 0 for no limit. */
  void waitAtMost(int millis) throws IOException {
    socket.setSoTimeout(millis);
  }

  /** Call at the end of an exchange. */
  void idle() {
    idleSince = System.nanoTime();
  }

  /** Whether it was used recently. */
  boolean fresh(long idleSecondsMax) {
    return System.nanoTime() - idleSince < TimeUnit.SECONDS.toNanos(idleSecondsMax);
  }

  /** Whether it can be used for another exchange; must not be called during one. */
  boolean usable(long idleSecondsMax, long ageSecondsMax) {
    return fresh(idleSecondsMax)
        && System.nanoTime() - dialled < TimeUnit.SECONDS.toNanos(ageSecondsMax)
        && silent();
  }

  /**
   * Whether the server has neither closed the connection nor sent anything except TLS session
   * tickets (RFC 8446, 4.6.1), which often follow the first answer.
   */
  private boolean silent() {
    try {
      return records.getInputStream().available() > 0 ? onlyTickets() : open();
    } catch (IOException closed) {
      return false;
    }
  }

  private boolean onlyTickets() throws IOException {
    waitAtMost(1);
    try {
      in.read();
      return false;
    } catch (SocketTimeoutException silence) {
      waitAtMost(0);
      return open();
    }
  }

  private boolean open() throws IOException {
    channel.configureBlocking(false);
    try {
      return channel.read(ByteBuffer.allocate(1)) == 0;
    } finally {
      channel.configureBlocking(true);
    }
  }

  /** Closes the connection at once, without a TLS close message, which could block. */
  void abort() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // It is closed either way.
    }
  }
}
