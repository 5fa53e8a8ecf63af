package coffer.node.client;

import coffer.node.config.StartException;
import coffer.node.peer.tls.TlsContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;

/**
 * A PEM file with the certificate authorities of a store, as the AWS CLI takes it and the SDK for
 * Java does not. They are trusted beside Java's own, which is where earlier releases needed them.
 */
public record CaBundle(Path file) {
  /** Whether a connection failed because the server's certificate was refused. */
  public static boolean isUntrusted(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof CertificateException
                    || cause instanceof SSLPeerUnverifiedException);
  }

  /**
   * @throws StartException if the file cannot be read, or has no certificate
   */
  public TrustManager[] trustManagers() {
    try {
      var pem = Files.readAllBytes(file);
      if (pem.length == 0) {
        throw unusable("it is empty");
      }
      return new TrustManager[] {TlsContexts.trustBesideDefault(pem)};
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
