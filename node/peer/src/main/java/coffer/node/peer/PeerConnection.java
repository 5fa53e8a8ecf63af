package coffer.node.peer;

import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * A client connection to another node, for one exchange or {@link PeerStream} at a time. Blocks;
 * {@link #abort} on another thread ends all waits.
 */
final class PeerConnection {
  private final SocketChannel channel;
  private final CompletableFuture<Void> aborted = new CompletableFuture<>();
  private final long dialled = System.nanoTime();
  private volatile long idleSince = dialled;
  private volatile boolean streams;
  private volatile TlsChannel secured;

  /** False once the node has changed its certificate or its authorities since the handshake. */
  private volatile BooleanSupplier current = () -> true;

  @SuppressWarnings("NullAway.Init") // TLS is there after the handshake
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
  void connect(NodeTls tls, Member to, PeerTraffic traffic, int timeoutMillis) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    var address = new InetSocketAddress(to.host(), to.port());
    if (address.isUnresolved()) {
      throw new UnknownHostException("unknown host");
    }
    channel.socket().connect(address, timeoutMillis);
    var context = tls.context();
    current = () -> tls.context().equals(context);
    boolean natively = traffic == PeerTraffic.CHUNKS && NativeEngine.isLoaded();
    var engine =
        new RevocableEngine(
            natively ? nativeEngine(tls, to) : jdkEngine(context, to), tls::trustIn);
    secured = new TlsChannel(channel, engine, natively);
    secured.handshake();
    var name = NodeTls.peer(engine.getSession());
    if (name.filter(found -> found.node().equals(to.nodeId()) && found.zone().equals(to.zone()))
        .isEmpty()) {
      throw new PeerException.Unreached("the address belongs to another node than " + to.nodeId());
    }
  }

  private SSLEngine nativeEngine(NodeTls tls, Member to) throws SSLException {
    var owned = NativeEngine.client(tls, to.host(), to.port());
    var _ = aborted.thenRun(owned::close);
    return owned.engine();
  }

  private static SSLEngine jdkEngine(SSLContext context, Member to) {
    var engine = context.createSSLEngine(to.host(), to.port());
    engine.setUseClientMode(true);
    engine.setSSLParameters(NodeTls.clientParameters());
    return engine;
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
    secured.write(head.getBytes(StandardCharsets.US_ASCII), body);
  }

  AnswerHead readHead() throws IOException {
    // What an exchange that failed has left unread must not pass for the next answer.
    if (!channel.isOpen()) {
      throw new ClosedChannelException();
    }
    var head = AnswerHead.read(secured);
    streams = head.streams();
    return head;
  }

  /** Whether a call may be sent before the previous one is answered. */
  boolean streams() {
    return streams && current.getAsBoolean();
  }

  /** Reads a body of known length. */
  byte[] readBody(byte[] body) throws IOException {
    return secured.readFully(body);
  }

  InputStream in() {
    return secured;
  }

  /** Limits each wait for data; 0 for no limit. Not for {@link PeerTraffic#CHUNKS}. */
  void waitAtMost(int millis) throws IOException {
    channel.socket().setSoTimeout(millis);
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
  boolean usable(long idleSecondsMax, long ageSecondsMax, long bytesMax) {
    return fresh(idleSecondsMax)
        && System.nanoTime() - dialled < TimeUnit.SECONDS.toNanos(ageSecondsMax)
        && current.getAsBoolean()
        && bytesUnderOneKey() < bytesMax
        && silent();
  }

  private long bytesUnderOneKey() {
    return secured.bytesUnderOneKey();
  }

  private boolean silent() {
    try {
      return secured.isSilent();
    } catch (IOException closed) {
      return false;
    }
  }

  /** Closes the connection at once, without a TLS close message, which could block. */
  void abort() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // It is closed either way.
    }
    aborted.complete(null);
  }
}
