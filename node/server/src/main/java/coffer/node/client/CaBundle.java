package coffer.node.client;

import coffer.node.config.StartException;
import coffer.trust.Authorities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A PEM file with the certificate authorities of a store, as the AWS CLI takes it and the SDK for
 * Java does not. They are trusted beside the machine's, which is where earlier releases needed
 * them.
 */
public record CaBundle(Path file) {
  /** As {@link #trust}, for a client. */
  public SSLContext context() {
    return Authorities.context(trust());
  }

  /**
   * @throws StartException if the file cannot be read, or has no certificate
   */
  public X509ExtendedTrustManager trust() {
    try {
      var pem = Files.readAllBytes(file);
      if (pem.length == 0) {
        throw unusable("it is empty");
      }
      return Authorities.beside(Authorities.ofMachine(), pem);
    } catch (NoSuchFileException missing) {
      throw unusable("there is no such file");
    } catch (IOException unreadable) {
      throw unusable("it cannot be read");
    } catch (CertificateException malformed) {
      throw unusable("it is not a PEM file of certificates");
    }
  }

  private StartException unusable(String why) {
    return new StartException("the CA bundle " + file + " is unusable: " + why);
  }
}
