package coffer.trust;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** The certificate authorities that outgoing connections trust (decision 63). */
public final class Authorities {
  /** Of Debian and Alpine, Red Hat, and SUSE. */
  private static final List<String> SYSTEM_FILES =
      List.of(
          "/etc/ssl/certs/ca-certificates.crt",
          "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/ssl/ca-bundle.pem");

  private static @Nullable X509ExtendedTrustManager machine;

  private Authorities() {}

  /** The default: those of Java and of the {@link #systemFile}, as they were at the first use. */
  public static synchronized X509ExtendedTrustManager ofMachine() {
    if (machine == null) {
      machine = javaAnd(systemFile());
    }
    return machine;
  }

  /** The operating system's PEM file; empty if the operator has given Java a trust store. */
  public static Optional<Path> systemFile() {
    return System.getProperty("javax.net.ssl.trustStore") == null
        ? SYSTEM_FILES.stream().map(Path::of).filter(Files::isReadable).findFirst()
        : Optional.empty();
  }

  public static X509ExtendedTrustManager javaAnd(Optional<Path> file) {
    var java = of(null);
    try {
      return file.isEmpty() ? java : beside(java, Files.readAllBytes(file.get()));
    } catch (IOException | CertificateException unusable) {
      // A damaged file of the system must not end connections that never needed it.
      return java;
    }
  }

  /** Those of a PEM file besides others; fails if it has none, or a malformed one. */
  public static X509ExtendedTrustManager beside(X509ExtendedTrustManager others, byte[] pem)
      throws CertificateException {
    var all = new ArrayList<Certificate>(in(pem));
    all.addAll(List.of(others.getAcceptedIssuers()));
    return only(all);
  }

  /** Only those of a PEM file; fails if it has none, or a malformed one. */
  public static SSLContext only(byte[] pem) throws CertificateException {
    return context(only(in(pem)));
  }

  /** Only those that the operator names for a target; empty if the text is unusable. */
  public static Optional<SSLContext> ofTarget(String pem) {
    try {
      return Optional.of(only(pem.getBytes(StandardCharsets.UTF_8)));
    } catch (CertificateException malformed) {
      return Optional.empty();
    }
  }

  public static X509ExtendedTrustManager only(Collection<? extends Certificate> authorities) {
    try {
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (var authority : authorities) {
        store.setCertificateEntry("authority-" + store.size(), authority);
      }
      return of(store);
    } catch (GeneralSecurityException | IOException impossible) {
      throw new IllegalStateException("cannot trust the authorities", impossible);
    }
  }

  private static Collection<? extends Certificate> in(byte[] pem) throws CertificateException {
    var all =
        CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem));
    if (all.isEmpty()) {
      throw new CertificateException("it has no certificate");
    }
    return all;
  }

  /** Without a store, Java's own. */
  private static X509ExtendedTrustManager of(@Nullable KeyStore store) {
    try {
      var factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException unusable) {
      throw new IllegalStateException("cannot read Java's trust store", unusable);
    }
  }

  /** The context of a client without a certificate of its own. */
  public static SSLContext context(TrustManager trust) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java has no TLS", impossible);
    }
  }

  /** Whether a connection failed because the server's certificate was refused. */
  public static boolean isRefusal(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof CertificateException
                    || cause instanceof SSLPeerUnverifiedException);
  }
}
