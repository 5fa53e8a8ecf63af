package coffer.node.peer.tls;

import coffer.trust.Authorities;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The trust manager between nodes: trusts certificates of the cluster's authority that name a node
 * of the cluster. The endpoint's certificate, from the same authority, names none.
 */
public final class NodeTrust extends X509ExtendedTrustManager {
  private final String cluster;
  private final Supplier<List<X509Certificate>> authorities;
  private final HandshakeFailures failures;
  private volatile Verifier verifier;

  /** The JDK's trust manager for a list of authorities. */
  private record Verifier(List<X509Certificate> authorities, X509ExtendedTrustManager jdk) {
    Verifier(List<X509Certificate> authorities) {
      this(authorities, Authorities.only(authorities));
    }
  }

  private interface Check {
    void with(X509ExtendedTrustManager jdk) throws CertificateException;
  }

  /**
   * @param cluster the cluster's id
   */
  public NodeTrust(X509Certificate authority, String cluster) {
    this(() -> List.of(authority), cluster, new HandshakeFailures());
  }

  /** Creates one that follows the authorities through their rotations. */
  NodeTrust(
      Supplier<List<X509Certificate>> authorities, String cluster, HandshakeFailures failures) {
    this.cluster = cluster;
    this.authorities = authorities;
    this.failures = failures;
    this.verifier = new Verifier(authorities.get());
  }

  /** The one of the authorities that has signed the certificate. */
  static Optional<X509Certificate> issuerOf(
      X509Certificate certificate, List<X509Certificate> authorities) {
    for (var authority : authorities) {
      if (authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
        try {
          certificate.verify(authority.getPublicKey());
          return Optional.of(authority);
        } catch (GeneralSecurityException forged) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  private Verifier currentVerifier() {
    var trusted = authorities.get();
    var current = verifier;
    if (!current.authorities.equals(trusted)) {
      current = new Verifier(trusted);
      verifier = current;
    }
    return current;
  }

  private void verify(X509Certificate[] chain, boolean dialled, Check check)
      throws CertificateException {
    var name = NodeName.of(chain[0]);
    if (name.isEmpty() || !name.get().cluster().equals(cluster)) {
      throw new CertificateException("not the certificate of a node of this cluster");
    }
    var current = currentVerifier();
    try {
      check.with(current.jdk);
    } catch (CertificateException refusal) {
      var cause = HandshakeFailures.explain(chain, current.authorities, Instant.now(), refusal);
      failures.refused(name.get().node(), dialled, cause);
      throw new CertificateException(cause, refusal);
    }
    if (dialled) {
      failures.accepted(name.get().node());
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    verify(chain, false, jdk -> jdk.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    verify(chain, false, jdk -> jdk.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verify(chain, false, jdk -> jdk.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    verify(chain, true, jdk -> jdk.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    verify(chain, true, jdk -> jdk.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verify(chain, true, jdk -> jdk.checkServerTrusted(chain, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.get().toArray(X509Certificate[]::new);
  }
}
