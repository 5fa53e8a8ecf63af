package coffer.node.peer.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The TLS configuration of the port for clients: TLS 1.2 and 1.3, without client authentication.
 * When the certificate is renewed, new connections get the new one. Safe for use by several
 * threads.
 */
public final class EndpointTls {
  /**
   * The server name for which the port always shows the certificate of the cluster's authority.
   * Coffer's commands reach nodes at addresses that the operator's certificate does not name, and
   * are needed most when that has expired. No real host has this name (RFC 6761, section 6.4).
   */
  public static final SNIHostName OWN_NAME = new SNIHostName("node.coffer.invalid");

  private final ClusterAuthority authority;
  private final Optional<OperatorCertificate> operator;
  private final List<String> hosts;
  private final ReloadingKeyManager key;
  private final SSLContext context;

  /**
   * Requests the endpoint's identity from the authority.
   *
   * @param hosts see {@link ClusterAuthority#endpoint}
   * @param operator the certificate for clients in place of the authority's; it is open
   */
  public EndpointTls(
      ClusterAuthority authority,
      Collection<String> hosts,
      Optional<OperatorCertificate> operator) {
    this.authority = authority;
    this.operator = operator;
    this.hosts = List.copyOf(hosts);
    this.key = new ReloadingKeyManager(authority.endpoint(hosts));
    var keys = operator.<KeyManager>map(one -> new KeysByServerName(one.keys(), key)).orElse(key);
    try {
      context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[0], null);
    } catch (GeneralSecurityException e) {
      throw new TlsException("cannot make a TLS context", e);
    }
    authority.onChange(this::renewIfDue);
  }

  /**
   * Sets what runs when a handshake finds the certificate expired or not yet valid, as after the
   * clock was corrected. It must not block, and should have {@link #renewIfDue} called soon.
   */
  public void onInvalidCertificate(Runnable listener) {
    key.onInvalid(listener);
  }

  /** Always the same object. */
  public SSLContext context() {
    return context;
  }

  /** The certificate for new connections. */
  public X509Certificate certificate() {
    return operator
        .map(OperatorCertificate::certificate)
        .orElseGet(() -> key.newest().certificate());
  }

  /**
   * Renews the authority's certificate when less than a third of its life is left.
   *
   * @return whether clients get a new one
   */
  public synchronized boolean renewIfDue() {
    var current = authority.endpoint(hosts);
    if (current.certificate().equals(key.newest().certificate())) {
      return false;
    }
    key.exchange(current);
    return operator.isEmpty();
  }
}
