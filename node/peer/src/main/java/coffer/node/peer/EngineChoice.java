package coffer.node.peer;

import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The first handler of an accepted connection, which replaces itself with a TLS handler. A node
 * dials with BoringSSL when it has chunks to move, and BoringSSL lists AES-128 first among its
 * cipher suites. Such a client gets BoringSSL here too, and all others get the JDK's engine. The
 * choice affects only the speed, since both engines make the same checks.
 */
final class EngineChoice extends ByteToMessageDecoder {
  private static final int HANDSHAKE_RECORD = 22;
  private static final int TLS_AES_128_GCM_SHA256 = 0x1301;

  /** The session id follows two headers, a version and a random (RFC 8446, section 4.1.2). */
  private static final int SESSION_ID_OFFSET = 5 + 4 + 2 + 32;

  private final NodeTls tls;
  private final Duration waitMax;
  private @Nullable SSLEngine engine;

  EngineChoice(NodeTls tls, Duration waitMax) {
    this.tls = tls;
    this.waitMax = waitMax;
  }

  /** The node that the client's certificate names, after the handshake. */
  Optional<NodeName> peer() {
    return Optional.ofNullable(engine).map(SSLEngine::getSession).flatMap(NodeTls::peer);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf received, List<Object> unused)
      throws SSLException {
    var hello = received.slice();
    if (hello.getByte(0) != HANDSHAKE_RECORD) {
      secure(context, /* natively= */ false);
    } else if (hello.readableBytes() > SESSION_ID_OFFSET) {
      int suites = SESSION_ID_OFFSET + 1 + hello.getUnsignedByte(SESSION_ID_OFFSET) + Short.BYTES;
      if (hello.readableBytes() >= suites + Short.BYTES) {
        secure(
            context, hello.getShort(suites) == TLS_AES_128_GCM_SHA256 && NativeEngine.isLoaded());
      }
    }
  }

  private void secure(ChannelHandlerContext context, boolean natively) throws SSLException {
    SSLEngine chosen;
    if (natively) {
      var owned = NativeEngine.server(tls);
      context.channel().closeFuture().addListener(_ -> owned.close());
      context.channel().attr(DetachableChannel.NATIVE_ENGINE).set(true);
      chosen = owned.engine();
    } else {
      chosen = tls.serverEngineWithOptionalClientCertificate();
    }
    engine = chosen;
    var handler = new SslHandler(new RevocableEngine(chosen, tls::trustIn));
    handler.setHandshakeTimeoutMillis(waitMax.toMillis());
    context.pipeline().replace(this, "tls", handler);
  }
}
