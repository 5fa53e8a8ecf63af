package coffer.node.peer.tls;

import coffer.outbound.Authorities;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;

/** The TLS context of clients that connect to the S3 port of a cluster's nodes. */
public final class TlsContexts {
  private TlsContexts() {}

  /** A client context that trusts a cluster's authority besides those of the machine. */
  public static SSLContext trusting(X509Certificate authority) {
    return Authorities.context(new EndpointTrust(authority));
  }
}
