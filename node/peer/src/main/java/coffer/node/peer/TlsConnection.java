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
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** A {@link PeerConnection} over TCP, with TLS and HTTP/1.1. */
final class TlsConnection extends PeerConnection {
  private final SocketChannel channel;
  private final CompletableFuture<Void> aborted = new CompletableFuture<>();
  private volatile boolean streams;
  private volatile TlsChannel secured;

  /** False once the node has changed its certificate or its authorities since the handshake. */
  private volatile BooleanSupplier current = () -> true;

  @SuppressWarnings("NullAway.Init") // TLS is there after the handshake
  TlsConnection() throws IOException {
    channel = SocketChannel.open();
  }

  @Override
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

  @Override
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

  @Override
  AnswerHead readHead() throws IOException {
    // What an exchange that failed has left unread must not pass for the next answer.
    if (!channel.isOpen()) {
      throw new ClosedChannelException();
    }
    var head = AnswerHead.read(secured);
    streams = head.streams();
    return head;
  }

  @Override
  boolean streams() {
    return streams && current.getAsBoolean();
  }

  @Override
  byte[] readBody(byte[] body) throws IOException {
    return secured.readFully(body);
  }

  @Override
  InputStream in() {
    return secured;
  }

  @Override
  void waitAtMost(int millis) throws IOException {
    channel.socket().setSoTimeout(millis);
  }

  @Override
  boolean isIntact(long bytesMax) {
    try {
      return current.getAsBoolean() && secured.bytesUnderOneKey() < bytesMax && secured.isSilent();
    } catch (IOException closed) {
      return false;
    }
  }

  @Override
  void abort() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // It is closed either way.
    }
    aborted.complete(null);
  }
}
