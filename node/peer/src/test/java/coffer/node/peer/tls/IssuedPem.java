package coffer.node.peer.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** A certificate with its key, from an authority that is not Coffer's, as an operator has them. */
public record IssuedPem(KeyPair keys, X509Certificate certificate) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final TlsIdentity ISSUER = issuer();

  /** The issuer's certificate, for clients. */
  public static final String AUTHORITY = Pem.certificates(ISSUER.chain());

  private static TlsIdentity issuer() {
    var keys = CertificateBuilder.newKeyPair(RANDOM);
    var from = Instant.now().minus(Duration.ofDays(1));
    var until = from.plus(Duration.ofDays(365));
    return new TlsIdentity(
        keys.getPrivate(),
        List.of(CertificateBuilder.authority("Public", keys, from, until, RANDOM)));
  }

  /** Valid for 90 days, since an hour ago. */
  public static IssuedPem of(String... hosts) {
    var from = Instant.now().minus(Duration.ofHours(1));
    return of(CertificateBuilder.newKeyPair(RANDOM), from, Duration.ofDays(90), hosts);
  }

  static IssuedPem of(KeyPair keys, Instant from, Duration life, String... hosts) {
    return of(keys, from, life, KeyPurposeId.id_kp_serverAuth, hosts);
  }

  static IssuedPem of(
      KeyPair keys, Instant from, Duration life, KeyPurposeId purpose, String... hosts) {
    var names = Stream.of(hosts).map(SubjectName::host).toList();
    KeyPurposeId[] purposes = {purpose};
    return new IssuedPem(
        keys,
        CertificateBuilder.issue(
            ISSUER, "server", keys.getPublic(), names, purposes, from, from.plus(life), RANDOM));
  }

  static KeyPair keys(String algorithm, int bits) throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  static String block(String label, byte[] content) {
    var body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }

  public String chain() {
    return Pem.certificates(List.of(certificate)) + AUTHORITY;
  }

  /** In PKCS#8. */
  public String key() {
    return block("PRIVATE KEY", keys.getPrivate().getEncoded());
  }

  /** For a server. */
  public SSLContext context() throws GeneralSecurityException {
    var key = new ReloadingKeyManager(new TlsIdentity(keys.getPrivate(), List.of(certificate)));
    var context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {key}, null, null);
    return context;
  }

  /** Writes {@code fullchain.pem} and {@code privkey.pem}. */
  public void writeTo(Path folder) throws IOException {
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("fullchain.pem"), chain());
    Files.writeString(folder.resolve("privkey.pem"), key());
  }
}
