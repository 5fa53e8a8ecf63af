package coffer.node.peer.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS configuration between nodes: TLS 1.3 with certificates of the cluster's authority on both
 * sides. The managers stay the same when the node's certificate is renewed, so that servers and
 * clients of all transports use the new one for new connections. Safe for use by several threads.
 */
public final class NodeTls {
  static final String PROTOCOL = "TLSv1.3";
  private static final String[] PROTOCOLS = {PROTOCOL};

  /**
   * Life of a session. A resumed session shows no certificate, so it may rely on one of this age.
   */
  private static final int SESSION_SECONDS = 600;

  private final ClusterAuthority authority;
  private final NodeName name;
  private final List<String> hosts;
  private final ReloadingKeyManager key;
  private final NodeTrust trust;
  private final HandshakeFailures failures = new HandshakeFailures();
  private volatile SSLContext context;

  /**
   * Requests the node's identity from the authority.
   *
   * @param hosts the addresses that peers dial
   */
  public NodeTls(ClusterAuthority authority, NodeName name, Collection<String> hosts) {
    this.authority = authority;
    this.name = name;
    this.hosts = List.copyOf(hosts);
    this.key = new ReloadingKeyManager(authority.node(name, hosts));
    this.trust = new NodeTrust(authority::trusted, name.cluster(), failures);
    this.context = newContext();
    authority.onChange(this::followAuthority);
  }

  private synchronized void followAuthority() {
    if (authority.state().phase() != AuthorityState.Phase.PREPARED) {
      // A new context resumes none of the sessions that began with the old certificates.
      context = newContext();
      renewIfDue();
    }
  }

  private SSLContext newContext() {
    try {
      var made = SSLContext.getInstance("TLS");
      made.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
      made.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      made.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
      return made;
    } catch (GeneralSecurityException e) {
      throw new TlsException("cannot make a TLS context", e);
    }
  }

  /**
   * Returns a test of whether the authority that has certified the other end is still trusted. It
   * is cheap enough for each TLS record, and always true for a client without a certificate.
   */
  public BooleanSupplier trustIn(SSLSession session) {
    try {
      var issuer =
          NodeTrust.issuerOf(
              (X509Certificate) session.getPeerCertificates()[0], authority.trusted());
      return () -> issuer.isPresent() && authority.trusted().contains(issuer.get());
    } catch (SSLPeerUnverifiedException stranger) {
      return () -> true;
    }
  }

  /**
   * Sets what runs when a handshake finds the certificate expired or not yet valid, as after the
   * clock was corrected. It must not block, and should have {@link #renewIfDue} called soon.
   */
  public void onInvalidCertificate(Runnable listener) {
    key.onInvalid(listener);
  }

  /** Returns a test that is true until the next {@link ClusterAuthority#requestReconnect}. */
  public BooleanSupplier untilReconnect() {
    int before = authority.reconnects();
    return () -> authority.reconnects() == before;
  }

  public HandshakeFailures failures() {
    return failures;
  }

  /** The identity of this node. */
  public NodeName name() {
    return name;
  }

  /** The certificate and key for new connections. */
  public TlsIdentity identity() {
    return key.newest();
  }

  /** Always the same object. */
  public X509ExtendedKeyManager keyManager() {
    return key;
  }

  /** Always the same object. */
  public X509ExtendedTrustManager trustManager() {
    return trust;
  }

  /**
   * The context for new connections; replaced at each renewal, since its sessions would otherwise
   * keep the old certificate.
   */
  public SSLContext context() {
    return context;
  }

  /**
   * Renews the node's certificate when less than a third of its life is left.
   *
   * @return whether it was renewed
   */
  public synchronized boolean renewIfDue() {
    var current = authority.node(name, hosts);
    if (current.certificate().equals(identity().certificate())) {
      return false;
    }
    key.exchange(current);
    context = newContext();
    return true;
  }

  /** Creates a server engine that requires a node's certificate. */
  public SSLEngine serverEngine() {
    var engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(PROTOCOLS);
    engine.setNeedClientAuth(true);
    return engine;
  }

  /**
   * As {@link #serverEngine}, but also accepts clients without a certificate; an invalid one is
   * still refused. {@link #peer} distinguishes them.
   */
  public SSLEngine serverEngineWithOptionalClientCertificate() {
    var engine = serverEngine();
    engine.setWantClientAuth(true);
    return engine;
  }

  /** The parameters of client sockets. */
  public static SSLParameters clientParameters() {
    var parameters = new SSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    return parameters;
  }

  /** The node at the other end; empty for a client without a certificate. */
  public static Optional<NodeName> peer(SSLSession session) {
    try {
      return session.getPeerCertificates()[0] instanceof X509Certificate certificate
          ? NodeName.of(certificate)
          : Optional.empty();
    } catch (SSLPeerUnverifiedException stranger) {
      return Optional.empty();
    }
  }
}
