package coffer.node.backup.place;

import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A PEM file with the certificate authorities of a store, as the AWS CLI takes it and the SDK for
 * Java does not. They are trusted beside Java's own, which is where earlier releases needed them.
 */
record CaBundle(Path file) {

  /**
   * @throws StartException if the file cannot be read, or has no certificate
   */
  TrustManager[] trustManagers() {
    var authorities = new ArrayList<Certificate>(read());
    try {
      Collections.addAll(authorities, ((X509TrustManager) trusting(null)[0]).getAcceptedIssuers());
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (var authority : authorities) {
        store.setCertificateEntry("authority-" + store.size(), authority);
      }
      return trusting(store);
    } catch (GeneralSecurityException | IOException failed) {
      throw unusable(String.valueOf(failed.getMessage()));
    }
  }

  private Collection<? extends Certificate> read() {
    try (var in = Files.newInputStream(file)) {
      var found = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (found.isEmpty()) {
        throw unusable("it is empty");
      }
      return found;
    } catch (NoSuchFileException missing) {
      throw unusable("there is no such file");
    } catch (IOException unreadable) {
      throw unusable("it cannot be read");
    } catch (CertificateException malformed) {
      throw unusable("it is not a PEM file of certificates");
    }
  }

  /**
   * @param store null for Java's own
   */
  private static TrustManager[] trusting(@Nullable KeyStore store) throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return factory.getTrustManagers();
  }

  private StartException unusable(String why) {
    return new StartException("the CA bundle " + file + " is unusable: " + why);
  }
}
