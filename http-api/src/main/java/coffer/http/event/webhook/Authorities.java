package coffer.http.event.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The certificate authorities that the operator names for a target. */
public final class Authorities {
  private Authorities() {}

  /** A context that trusts only these; empty if the text is not PEM with certificates. */
  public static Optional<SSLContext> trusting(String pem) {
    try {
      var store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      var text = new ByteArrayInputStream(pem.getBytes(UTF_8));
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(text)) {
        store.setCertificateEntry(Integer.toString(store.size()), certificate);
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      var context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return store.size() == 0 ? Optional.empty() : Optional.of(context);
    } catch (GeneralSecurityException | IOException malformed) {
      return Optional.empty();
    }
  }
}
