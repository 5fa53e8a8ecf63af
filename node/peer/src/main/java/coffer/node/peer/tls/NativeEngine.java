package coffer.node.peer.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * BoringSSL's engine for one connection between nodes. It encrypts faster than the JDK's, and asks
 * the same key and trust managers. It holds native memory until it is closed.
 */
public final class NativeEngine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NativeEngine.class);

  /** The engine allocates only when it is given a buffer in the heap, which streams never do. */
  private static final ByteBufAllocator BUFFERS = UnpooledByteBufAllocator.DEFAULT;

  private static final CompletableFuture<Boolean> LOADED =
      CompletableFuture.supplyAsync(NativeEngine::loadLibrary);

  private final SSLEngine engine;
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * Each engine has a context of its own, which is freed with it. No session can therefore be
   * resumed, and each handshake checks both certificates.
   */
  private NativeEngine(
      NodeTls tls, SslContextBuilder builder, Function<SslContext, SSLEngine> newEngine)
      throws SSLException {
    var context =
        builder
            .sslProvider(SslProvider.OPENSSL_REFCNT)
            .protocols(NodeTls.PROTOCOL)
            .trustManager(tls.trustManager())
            .build();
    try {
      engine = newEngine.apply(context);
    } finally {
      ReferenceCountUtil.release(context);
    }
  }

  /** Starts to load the library in the background. The stage tells whether it can be used. */
  public static CompletionStage<Boolean> load() {
    return LOADED;
  }

  /** Whether engines can be created now. Never blocks. */
  public static boolean isLoaded() {
    return LOADED.getNow(false);
  }

  private static boolean loadLibrary() {
    boolean usable = false;
    try {
      if (Boolean.parseBoolean(System.getProperty("coffer.boringssl", "true"))) {
        OpenSsl.ensureAvailability();
        usable = OpenSsl.supportsKeyManagerFactory() && OpenSsl.versionString().equals("BoringSSL");
      }
    } catch (LinkageError | RuntimeException failed) {
      LOG.debug("cannot load BoringSSL", failed);
    }
    LOG.info("chunks travel between nodes with the TLS of {}", usable ? "BoringSSL" : "the JDK");
    return usable;
  }

  /** Creates an engine that requires a node's certificate for this host. */
  public static NativeEngine client(NodeTls tls, String host, int port) throws SSLException {
    return new NativeEngine(
        tls,
        SslContextBuilder.forClient()
            .keyManager(tls.keyManager())
            .endpointIdentificationAlgorithm("HTTPS"),
        context -> context.newEngine(BUFFERS, host, port));
  }

  /** Creates the counterpart of {@link NodeTls#serverEngineWithOptionalClientCertificate}. */
  public static NativeEngine server(NodeTls tls) throws SSLException {
    return new NativeEngine(
        tls,
        SslContextBuilder.forServer(tls.keyManager()).clientAuth(ClientAuth.OPTIONAL),
        context -> context.newEngine(BUFFERS));
  }

  public SSLEngine engine() {
    return engine;
  }

  /** Frees the engine. A thread that still uses it finds the connection closed. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      ReferenceCountUtil.release(engine);
    }
  }
}
