package coffer.node.peer.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The TLS contexts of clients that request a node's status, a key service, or a backup store. */
public final class TlsContexts {
  private TlsContexts() {}

  /** A client context that trusts a cluster's authority besides Java's default ones. */
  public static SSLContext trusting(X509Certificate authority) {
    return trusting(new EndpointTrust(authority));
  }

  /**
   * A client context that trusts only the authorities in a PEM file.
   *
   * @throws CertificateException if it has none, or a malformed one
   */
  public static SSLContext trustingOnly(byte[] pem) throws CertificateException {
    return trusting(trustOnly(pem));
  }

  /** As {@link #trustingOnly}, for a client that makes its own context. */
  public static TrustManager trustOnly(byte[] pem) throws CertificateException {
    return EndpointTrust.ofAuthorities(authoritiesIn(pem));
  }

  /**
   * Trust in the authorities of a PEM file besides Java's default ones, for a client that makes its
   * own context.
   *
   * @throws CertificateException if it has none, or a malformed one
   */
  public static TrustManager trustBesideDefault(byte[] pem) throws CertificateException {
    return EndpointTrust.besideDefault(authoritiesIn(pem));
  }

  private static List<X509Certificate> authoritiesIn(byte[] pem) throws CertificateException {
    var authorities = Pem.readCertificates(pem);
    if (authorities.isEmpty()) {
      throw new CertificateException("it has no certificate");
    }
    return authorities;
  }

  private static SSLContext trusting(TrustManager trust) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new TlsException("cannot make a TLS context", e);
    }
  }
}
