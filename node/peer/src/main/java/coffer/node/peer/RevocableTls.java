package coffer.node.peer;

import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import java.security.SecureRandom;
import java.util.function.BooleanSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * The TLS context for the ports that libraries serve, those of Raft and Pekko. It makes {@link
 * RevocableEngine}s with the node's current certificate.
 */
public final class RevocableTls extends SSLContextSpi {
  private final NodeTls tls;
  private final PeerGate gate;

  private RevocableTls(NodeTls tls, PeerGate gate) {
    this.tls = tls;
    this.gate = gate;
  }

  /** A context whose connections carry data only while the gate admits their peer. */
  public static SSLContext ofMembers(NodeTls tls, PeerGate gate) {
    var current = tls.context();
    return new SSLContext(
        new RevocableTls(tls, gate), current.getProvider(), current.getProtocol()) {};
  }

  private SSLEngine revocable(SSLEngine engine) {
    return new RevocableEngine(engine, session -> checkOf(session, engine));
  }

  private BooleanSupplier checkOf(SSLSession session, SSLEngine engine) {
    var nodeId = NodeTls.peer(session).map(NodeName::node);
    var trusted = tls.trustIn(session);
    BooleanSupplier kept = engine.getUseClientMode() ? () -> true : tls.untilReconnect();
    return () ->
        trusted.getAsBoolean()
            && kept.getAsBoolean()
            && nodeId.isPresent()
            && gate.admits(nodeId.get());
  }

  @Override
  protected SSLEngine engineCreateSSLEngine() {
    return revocable(tls.context().createSSLEngine());
  }

  @Override
  protected SSLEngine engineCreateSSLEngine(String host, int port) {
    return revocable(tls.context().createSSLEngine(host, port));
  }

  @Override
  protected SSLSessionContext engineGetServerSessionContext() {
    return tls.context().getServerSessionContext();
  }

  @Override
  protected SSLSessionContext engineGetClientSessionContext() {
    return tls.context().getClientSessionContext();
  }

  @Override
  protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
    throw new UnsupportedOperationException("the context has the node's keys already");
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    throw new UnsupportedOperationException("only engines can be revoked");
  }

  @Override
  protected SSLServerSocketFactory engineGetServerSocketFactory() {
    throw new UnsupportedOperationException("only engines can be revoked");
  }
}
