package coffer.bench.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The trusted certificates for TLS. */
public final class TrustedCertificates {
  private TrustedCertificates() {}

  /** Returns a factory that trusts the JVM's certificates. */
  public static SSLSocketFactory ofJvm() {
    return (SSLSocketFactory) SSLSocketFactory.getDefault();
  }

  /**
   * Returns a factory that trusts only the certificates of a PEM file.
   *
   * @throws IllegalArgumentException if it has none
   */
  public static SSLSocketFactory inFile(Path pem) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, managers(pem), null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  static TrustManager[] managers(Path pem) {
    try (var in = Files.newInputStream(pem)) {
      var store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int number = 0;
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + number++, certificate);
      }
      var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(store);
      return managers.getTrustManagers();
    } catch (IOException | GeneralSecurityException unusable) {
      throw new IllegalArgumentException("no certificates in " + pem, unusable);
    }
  }
}
