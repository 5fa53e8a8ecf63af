package coffer.node.peer.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of an operator's certificate, at the start and as they are renewed. */
final class OperatorCertificateTest {
  private static final String HOST = "s3.example.org";
  private static final Duration DAY = Duration.ofDays(1);
  private static final CertificateState REFUSED = new CertificateState(true, false, false);

  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final IssuedPem first = IssuedPem.of(HOST);
  private final IssuedPem second = IssuedPem.of(HOST);

  @TempDir Path folder;

  private OperatorCertificate open(Path in) {
    var certificate =
        new OperatorCertificate(in.resolve("fullchain.pem"), in.resolve("privkey.pem"));
    certificate.open(now);
    return certificate;
  }

  private OperatorCertificate open(String chain, String key) throws IOException {
    write("fullchain.pem", chain);
    write("privkey.pem", key);
    return open(folder);
  }

  private OperatorCertificate open(IssuedPem issued) throws IOException {
    return open(issued.chain(), issued.key());
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private static void settle(OperatorCertificate certificate, Instant at) {
    certificate.refresh(at);
    certificate.refresh(at);
  }

  private void assertRefused(String cause, String chain, String key) {
    var refused = assertThrows(TlsException.class, () -> open(chain, key));
    var message = String.valueOf(refused.getMessage()).replace(folder + "/", "");
    assertTrue(message.startsWith("the TLS " + cause) && !message.contains("\n"), message);
    assertNull(refused.getCause());
  }

  @Test
  void readsPkcs1AndSec1() throws Exception {
    var rsa = IssuedPem.of(IssuedPem.keys("RSA", 2048), now, DAY, HOST);
    var pkcs1 = PrivateKeyInfo.getInstance(rsa.keys().getPrivate().getEncoded()).getPrivateKey();
    var opened = open(rsa.chain(), IssuedPem.block("RSA PRIVATE KEY", pkcs1.getOctets()));
    assertEquals(rsa.certificate(), opened.certificate());

    var curve = SECObjectIdentifiers.secp256r1;
    var secret = ((ECPrivateKey) first.keys().getPrivate()).getS();
    var sec1 = new org.bouncycastle.asn1.sec.ECPrivateKey(256, secret, curve);
    var key =
        IssuedPem.block("EC PARAMETERS", curve.getEncoded())
            + IssuedPem.block("EC PRIVATE KEY", sec1.getEncoded());
    assertEquals(2, open(first.chain(), key).keys().newest().chain().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void readsOneFileAsEditorsSaveIt(String charset) throws IOException {
    var text =
        "\uFEFF"
            + first.key().strip()
            + first.chain()
            + "subject=é\n"
            + IssuedPem.block("DH PARAMETERS", new byte[8]);
    var file = folder.resolve("both.pem");
    Files.writeString(file, text.replace("\n", " \r\n  "), Charset.forName(charset));
    var certificate = new OperatorCertificate(file, file);
    certificate.open(now);
    assertEquals(first.certificate(), certificate.certificate());
  }

  @Test
  void startNamesWhatIsWrongWithTheFiles() {
    var absent = assertThrows(TlsException.class, () -> open(folder));
    assertTrue(String.valueOf(absent.getMessage()).endsWith("fullchain.pem does not exist"));
    var chain = first.chain();
    var key = first.key();
    assertRefused("certificate fullchain.pem has no certificate", key, chain);
    assertRefused("certificate fullchain.pem has no certificate", "", key);
    assertRefused("certificate fullchain.pem is over 1 MiB", "x".repeat(1_100_000), key);
    assertRefused("certificate fullchain.pem has the wrong order", second.chain() + chain, key);
    assertRefused(
        "certificate fullchain.pem has a PEM block that is cut off",
        chain.substring(0, chain.length() - 100),
        key);
    assertRefused("key privkey.pem has no private key", chain, chain);
    assertRefused("key privkey.pem has several", chain, key + second.key());
    assertRefused("key privkey.pem has a PEM block", chain, key.replaceFirst("\nM", "\n"));
    assertRefused("key privkey.pem is not the key of the certificate", chain, second.key());
    assertRefused(
        "key privkey.pem is encrypted",
        chain,
        IssuedPem.block("RSA PRIVATE KEY", new byte[32])
            .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00112233\n\n"));
  }

  @Test
  void startNamesWhatIsWrongWithTheCertificate() throws Exception {
    var keys = first.keys();
    var old = IssuedPem.of(keys, now.minus(DAY).minusSeconds(1), DAY, HOST);
    assertRefused("certificate fullchain.pem expired at", old.chain(), old.key());
    var early = IssuedPem.of(keys, now.plusSeconds(1), DAY, HOST);
    assertRefused("certificate fullchain.pem is not valid before", early.chain(), early.key());
    var client = IssuedPem.of(keys, now, DAY, KeyPurposeId.id_kp_clientAuth, HOST);
    assertRefused("certificate fullchain.pem is not for servers", client.chain(), client.key());
    var weak = IssuedPem.of(IssuedPem.keys("RSA", 1024), now, DAY, HOST);
    assertRefused("certificate fullchain.pem needs a key of", weak.chain(), weak.key());
    var generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
    generator.initialize(new ECGenParameterSpec("secp256k1"));
    var rare = IssuedPem.of(generator.generateKeyPair(), now, DAY, HOST);
    assertRefused("certificate fullchain.pem needs a key of", rare.chain(), rare.key());
    assertRefused("key privkey.pem is not the key", first.chain(), weak.key());
  }

  @Test
  void keyAndChainMayChangeOneAfterTheOther() throws IOException {
    var certificate = open(first);
    write("privkey.pem", second.key());
    certificate.refresh(now);
    write("fullchain.pem", second.chain().replace(IssuedPem.AUTHORITY, ""));
    certificate.refresh(now);
    assertEquals(first.certificate(), certificate.certificate(), "the chain is half written");
    assertEquals(CertificateState.SOUND, certificate.state());
    write("fullchain.pem", second.chain());
    settle(certificate, now);
    assertEquals(second.certificate(), certificate.certificate());
  }

  @Test
  void swappedLinkIsFollowed() throws IOException {
    first.writeTo(folder.resolve("one"));
    second.writeTo(folder.resolve("two"));
    var live = Files.createSymbolicLink(folder.resolve("live"), Path.of("one"));
    var certificate = open(live);
    var next = Files.createSymbolicLink(folder.resolve("next"), Path.of("two"));
    Files.move(next, live, StandardCopyOption.ATOMIC_MOVE);
    settle(certificate, now);
    assertEquals(second.certificate(), certificate.certificate());
  }

  @ParameterizedTest
  @ValueSource(strings = {"absent", "empty", "mismatched", "expired"})
  void brokenRenewalKeepsTheCertificateAlsoOverARestartOfTheNode(String how) throws IOException {
    var certificate = open(first);
    switch (how) {
      case "absent" -> Files.delete(folder.resolve("privkey.pem"));
      case "empty" -> write("fullchain.pem", "");
      case "mismatched" -> write("fullchain.pem", second.chain());
      default -> IssuedPem.of(second.keys(), Instant.EPOCH, DAY, HOST).writeTo(folder);
    }
    settle(certificate, now);
    certificate.open(now);
    assertEquals(first.certificate(), certificate.certificate());
    assertEquals(REFUSED, certificate.state());
    first.writeTo(folder);
    settle(certificate, now);
    assertEquals(CertificateState.SOUND, certificate.state());
  }

  @Test
  void earlyRenewalIsTakenWhenItBecomesValid() throws IOException {
    var certificate = open(first);
    var early = IssuedPem.of(second.keys(), now.plusSeconds(60), DAY, HOST);
    early.writeTo(folder);
    settle(certificate, now);
    assertEquals(REFUSED, certificate.state());
    certificate.refresh(now.plusSeconds(60));
    assertEquals(early.certificate(), certificate.certificate());
    assertEquals(CertificateState.SOUND, certificate.state());
  }

  @ParameterizedTest
  @CsvSource({
    "90, 75, false, false",
    "90, 77, true, false",
    "90, 91, false, true",
    "6, 4, false, false",
    "6, 5, true, false"
  })
  void endIsNoticedAfterARenewalWasDue(int life, int age, boolean expiring, boolean expired)
      throws IOException {
    var certificate = open(IssuedPem.of(first.keys(), now, Duration.ofDays(life), HOST));
    settle(certificate, now.plus(Duration.ofDays(age)));
    assertEquals(new CertificateState(false, expiring, expired), certificate.state());
  }

  @Test
  void hostIsOneThatTheCertificateNames() throws IOException {
    var certificate = open(IssuedPem.of(HOST, "192.0.2.1"));
    assertEquals(HOST, certificate.host("0.0.0.0"));
    assertEquals("192.0.2.1", certificate.host("192.0.2.1"));
  }
}
