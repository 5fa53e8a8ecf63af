package coffer.node.peer.tls;

import coffer.trust.Authorities;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/** The TLS context of clients that connect to the S3 port of a cluster's nodes. */
public final class TlsContexts {
  private TlsContexts() {}

  /** A client context that trusts a cluster's authority besides those of the machine. */
  public static SSLContext trusting(X509Certificate authority) {
    return Authorities.context(new EndpointTrust(authority, Authorities::ofMachine));
  }

  /** A client context that trusts a cluster's authority besides these others. */
  public static SSLContext trusting(X509Certificate authority, X509ExtendedTrustManager others) {
    return Authorities.context(new EndpointTrust(authority, () -> others));
  }
}
