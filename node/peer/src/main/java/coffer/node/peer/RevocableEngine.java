package coffer.node.peer;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A TLS engine that fails as soon as its peer is no longer accepted, which makes the transport
 * close the connection. A trust manager cannot do that: it is asked once for a connection, and not
 * at all for a resumed session.
 */
final class RevocableEngine extends SSLEngine {
  private final SSLEngine engine;
  private final Function<SSLSession, BooleanSupplier> checks;

  /** Null until the handshake has shown who the peer is. */
  private volatile @Nullable BooleanSupplier peerAccepted;

  private volatile boolean revoked;

  /**
   * @param checks makes the check of a session's peer, which then runs before each record
   */
  RevocableEngine(SSLEngine engine, Function<SSLSession, BooleanSupplier> checks) {
    super(engine.getPeerHost(), engine.getPeerPort());
    this.engine = engine;
    this.checks = checks;
  }

  @Override
  public SSLEngineResult wrap(ByteBuffer[] plaintext, int offset, int length, ByteBuffer records)
      throws SSLException {
    requireAccepted();
    var result = engine.wrap(plaintext, offset, length, records);
    identifyPeer(result, result.bytesConsumed());
    return result;
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer records, ByteBuffer[] plaintext, int offset, int length)
      throws SSLException {
    requireAccepted();
    var result = engine.unwrap(records, plaintext, offset, length);
    identifyPeer(result, result.bytesProduced());
    return result;
  }

  private void identifyPeer(SSLEngineResult result, int plaintextBytes) throws SSLException {
    if (peerAccepted == null
        && (result.getHandshakeStatus() == HandshakeStatus.FINISHED || plaintextBytes > 0)) {
      peerAccepted = checks.apply(engine.getSession());
      requireAccepted();
    }
  }

  /**
   * Fails once and leaves the engine closed, as the JDK does after a fatal error. Pekko calls a
   * failed engine again, and would recurse without end if each call threw.
   */
  private void requireAccepted() throws SSLException {
    var check = peerAccepted;
    if (revoked || check == null || check.getAsBoolean()) {
      return;
    }
    var refusal = new SSLException("the peer is not a member of the cluster, or no longer trusted");
    engine.closeOutbound();
    try {
      engine.closeInbound();
    } catch (SSLException withoutCloseNotify) {
      // The engine complains that the peer has not closed its side, and closes all the same.
      refusal.addSuppressed(withoutCloseNotify);
    }
    revoked = true;
    throw refusal;
  }

  @Override
  public @Nullable Runnable getDelegatedTask() {
    return engine.getDelegatedTask();
  }

  @Override
  public void closeInbound() throws SSLException {
    engine.closeInbound();
  }

  @Override
  public boolean isInboundDone() {
    return engine.isInboundDone();
  }

  @Override
  public void closeOutbound() {
    engine.closeOutbound();
  }

  @Override
  public boolean isOutboundDone() {
    return engine.isOutboundDone();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return engine.getSupportedCipherSuites();
  }

  @Override
  public String[] getEnabledCipherSuites() {
    return engine.getEnabledCipherSuites();
  }

  @Override
  public void setEnabledCipherSuites(String[] suites) {
    engine.setEnabledCipherSuites(suites);
  }

  @Override
  public String[] getSupportedProtocols() {
    return engine.getSupportedProtocols();
  }

  @Override
  public String[] getEnabledProtocols() {
    return engine.getEnabledProtocols();
  }

  @Override
  public void setEnabledProtocols(String[] protocols) {
    engine.setEnabledProtocols(protocols);
  }

  @Override
  public SSLSession getSession() {
    return engine.getSession();
  }

  @Override
  public @Nullable SSLSession getHandshakeSession() {
    return engine.getHandshakeSession();
  }

  @Override
  public void beginHandshake() throws SSLException {
    engine.beginHandshake();
  }

  @Override
  public HandshakeStatus getHandshakeStatus() {
    return engine.getHandshakeStatus();
  }

  @Override
  public void setUseClientMode(boolean client) {
    engine.setUseClientMode(client);
  }

  @Override
  public boolean getUseClientMode() {
    return engine.getUseClientMode();
  }

  @Override
  public void setNeedClientAuth(boolean need) {
    engine.setNeedClientAuth(need);
  }

  @Override
  public boolean getNeedClientAuth() {
    return engine.getNeedClientAuth();
  }

  @Override
  public void setWantClientAuth(boolean want) {
    engine.setWantClientAuth(want);
  }

  @Override
  public boolean getWantClientAuth() {
    return engine.getWantClientAuth();
  }

  @Override
  public void setEnableSessionCreation(boolean enable) {
    engine.setEnableSessionCreation(enable);
  }

  @Override
  public boolean getEnableSessionCreation() {
    return engine.getEnableSessionCreation();
  }

  @Override
  public SSLParameters getSSLParameters() {
    return engine.getSSLParameters();
  }

  @Override
  public void setSSLParameters(SSLParameters parameters) {
    engine.setSSLParameters(parameters);
  }

  @Override
  public @Nullable String getApplicationProtocol() {
    return engine.getApplicationProtocol();
  }

  @Override
  public @Nullable String getHandshakeApplicationProtocol() {
    return engine.getHandshakeApplicationProtocol();
  }

  @Override
  public void setHandshakeApplicationProtocolSelector(
      BiFunction<SSLEngine, List<String>, String> selector) {
    engine.setHandshakeApplicationProtocolSelector(selector);
  }

  @Override
  public @Nullable BiFunction<SSLEngine, List<String>, String>
      getHandshakeApplicationProtocolSelector() {
    return engine.getHandshakeApplicationProtocolSelector();
  }
}
