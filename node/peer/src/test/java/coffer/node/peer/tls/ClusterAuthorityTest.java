package coffer.node.peer.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.node.peer.ReleasedMessages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the certificates that the authority issues, renews and rejects. */
final class ClusterAuthorityTest {
  private static final Instant START = Instant.parse("2026-11-21T00:00:00Z");
  private static final NodeName NODE = new NodeName("c1", "zone1-az1", "n1");

  @TempDir private Path folder;

  @Test
  void authorityIsPersistent() {
    X509Certificate first = authorityAt(START).certificate();
    assertEquals(first, authorityAt(START.plus(Duration.ofDays(1))).certificate());
    assertEquals(0, first.getBasicConstraints());
    assertEquals(first.getSubjectX500Principal(), first.getIssuerX500Principal());
  }

  @Test
  void releasedCertificatesNameTheirNodes() throws GeneralSecurityException {
    var der = ReleasedMessages.of("certificate").getFirst().bytes();
    var released =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(der));
    assertEquals(Optional.of(NODE), NodeName.of(released));
    var issued = authorityAt(START).node(NODE, List.of("127.0.0.1")).certificate();
    assertEquals(SubjectName.of(released), SubjectName.of(issued));
    assertEquals(released.getSubjectX500Principal(), issued.getSubjectX500Principal());
    assertEquals(released.getExtendedKeyUsage(), issued.getExtendedKeyUsage());
  }

  @Test
  void privateKeysAreStoredEncrypted() throws IOException {
    ClusterAuthority authority = authorityAt(START);
    byte[] key = authority.endpoint(List.of()).key().getEncoded();
    authority.node(NODE, List.of("127.0.0.1"));
    byte[] secret = Arrays.copyOfRange(key, key.length - 40, key.length);
    try (var files = Files.list(folder)) {
      for (Path file : files.toList()) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertFalse(content.contains("PRIVATE"), file.toString());
        assertFalse(content.contains(new String(secret, StandardCharsets.ISO_8859_1)));
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      }
    }
    assertEquals(1, Files.readAllBytes(folder.resolve("ca.key"))[0]);
  }

  @Test
  void endpointCertificateNamesConfiguredAndLocalHosts() throws GeneralSecurityException {
    ClusterAuthority authority = authorityAt(START);
    TlsIdentity identity = authority.endpoint(List.of("S3.example.org", "10.1.2.3", "fd00::7"));
    List<String> names =
        SubjectName.of(identity.certificate()).stream().map(SubjectName::value).sorted().toList();
    assertEquals(
        List.of(
            "*.localhost",
            "*.s3.example.org",
            "*.s3.localhost",
            "0:0:0:0:0:0:0:1",
            "10.1.2.3",
            "127.0.0.1",
            "fd00:0:0:0:0:0:0:7",
            "localhost",
            "s3.example.org",
            "s3.localhost"),
        names);
    identity.certificate().verify(authority.certificate().getPublicKey());
    assertEquals(List.of("1.3.6.1.5.5.7.3.1"), identity.certificate().getExtendedKeyUsage());
    assertEquals(-1, identity.certificate().getBasicConstraints());
  }

  @Test
  void nodeCertificateIsValidForClientAndServer() throws GeneralSecurityException {
    X509Certificate certificate =
        authorityAt(START).node(NODE, List.of("n1.internal", "127.0.0.1")).certificate();
    List<String> names =
        SubjectName.of(certificate).stream().map(SubjectName::value).sorted().toList();
    assertEquals(List.of("127.0.0.1", "coffer://c1/zone1-az1/n1", "n1.internal"), names);
    assertEquals(
        List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2"), certificate.getExtendedKeyUsage());
  }

  @Test
  void certificatesAreRenewedInLastThird() {
    X509Certificate first = authorityAt(START).endpoint(List.of()).certificate();
    Instant kept = START.plus(Duration.ofDays(59));
    assertEquals(first, authorityAt(kept).endpoint(List.of()).certificate());
    Instant due = START.plus(Duration.ofDays(61));
    X509Certificate second = authorityAt(due).endpoint(List.of()).certificate();
    assertNotEquals(first, second);
    assertTrue(second.getNotAfter().after(first.getNotAfter()));
  }

  @Test
  void changedNamesGetNewCertificate() {
    ClusterAuthority authority = authorityAt(START);
    X509Certificate first = authority.endpoint(List.of("a.example")).certificate();
    assertEquals(first, authority.endpoint(List.of("a.example")).certificate());
    assertNotEquals(first, authority.endpoint(List.of("b.example")).certificate());
  }

  @Test
  void expiredAuthorityStillCertifiesNodesAndCanBeReplaced() throws GeneralSecurityException {
    var now = Instant.now();
    var random = new SecureRandom();
    var keys = CertificateBuilder.newKeyPair(random);
    var expired =
        CertificateBuilder.authority("old", keys, Instant.EPOCH, now.minusSeconds(3600), random);
    new IdentityFiles(folder, rootKey(1))
        .write("ca", new TlsIdentity(keys.getPrivate(), List.of(expired)));

    var authority = authorityAt(now);
    var chain = authority.node(NODE, List.of("127.0.0.1")).chain().toArray(X509Certificate[]::new);
    new NodeTrust(expired, NODE.cluster()).checkClientTrusted(chain, "EC");
    assertFalse(authority.state().signing().validAt(now));
    authority.createSuccessor();
    assertTrue(authority.state().newest().validAt(now));
  }

  @ParameterizedTest
  @ValueSource(ints = {-20_000, -365, -1, 1, 365, 20_000})
  void firstStartWithAWrongClockLeavesNothingInvalid(int days) throws GeneralSecurityException {
    var wrong = authorityAt(START.plus(Duration.ofDays(days)));
    wrong.node(NODE, List.of());
    wrong.endpoint(List.of());

    var corrected = authorityAt(START);
    assertTrue(corrected.state().signing().validAt(START));
    corrected.node(NODE, List.of()).certificate().checkValidity(Date.from(START));
    corrected.endpoint(List.of()).certificate().checkValidity(Date.from(START));
  }

  @Test
  void crashBetweenTheTwoFilesOfAStepOrARenewalIsRepaired()
      throws IOException, GeneralSecurityException {
    var authority = authorityAt(START);
    authority.endpoint(List.of());
    byte[] endpointPem = Files.readAllBytes(folder.resolve("endpoint.pem"));
    byte[] authorityPem = Files.readAllBytes(authority.certificateFile());
    authority.endpoint(List.of("a.example"));
    authority.createSuccessor();
    Files.write(folder.resolve("endpoint.pem"), endpointPem);
    Files.write(authority.certificateFile(), authorityPem);

    var restarted = authorityAt(START);
    restarted.publish();
    assertEquals(
        authority.trusted(), Pem.readCertificates(Files.readAllBytes(restarted.certificateFile())));
    var endpoint = restarted.endpoint(List.of());
    assertTrue(AuthorityKey.belongsTo(endpoint.certificate(), endpoint.key()));
  }

  @Test
  void stepsOutOfOrderAndTheWayBackAreRefused() {
    var authority = authorityAt(START);
    var old = authority.certificate();
    byte[] oldKey = authority.exportKey();
    byte[] oldWrapped = authority.exportNewest(authority.state().signing().fingerprint());
    authority.createSuccessor();
    var next = authority.state().newest().fingerprint();
    assertThrows(TlsException.class, authority::createSuccessor);
    assertThrows(TlsException.class, () -> authority.retireBefore(next));
    assertThrows(TlsException.class, () -> authority.switchTo("another"));
    authority.switchTo(next);
    authority.retireBefore(next);
    assertThrows(TlsException.class, () -> authority.prepare(oldWrapped));
    assertThrows(TlsException.class, () -> authority.catchUp(old, oldKey));
  }

  @Test
  void wrongRootKeyIsRejectedByAuthority() {
    authorityAt(START);
    try (RootKey other = rootKey(2)) {
      Clock clock = Clock.fixed(START, ZoneOffset.UTC);
      TlsException refusal =
          assertThrows(TlsException.class, () -> ClusterAuthority.open(folder, other, clock));
      assertTrue(String.valueOf(refusal.getMessage()).contains("root key"));
    }
  }

  @Test
  void damagedFilesAreRejected() throws IOException {
    authorityAt(START);
    Files.writeString(folder.resolve("ca.pem"), "-----BEGIN CERTIFICATE-----\nAAAA\n");
    assertThrows(TlsException.class, () -> authorityAt(START));
    Files.writeString(folder.resolve("ca.pem"), "");
    assertThrows(TlsException.class, () -> authorityAt(START));
    Files.delete(folder.resolve("ca.key"));
    assertThrows(TlsException.class, () -> authorityAt(START));
  }

  @Test
  void invalidHostsAreRejected() {
    ClusterAuthority authority = authorityAt(START);
    for (String host : new String[] {"", "a b", "*", "a..b", "http://x", "-a", "a,DNS:b"}) {
      assertThrows(IllegalArgumentException.class, () -> authority.endpoint(List.of(host)), host);
    }
    assertThrows(IllegalArgumentException.class, () -> new NodeName("c", "z", "../n"));
  }

  @Test
  void authorityCertificateFileIsReadable() throws IOException, GeneralSecurityException {
    ClusterAuthority authority = authorityAt(START);
    byte[] pem = Files.readAllBytes(authority.certificateFile());
    assertEquals(List.of(authority.certificate()), Pem.readCertificates(pem));
    assertTrue(
        new String(pem, StandardCharsets.US_ASCII).startsWith("-----BEGIN CERTIFICATE-----\n"));
  }

  private ClusterAuthority authorityAt(Instant now) {
    return ClusterAuthority.open(folder, rootKey(1), Clock.fixed(now, ZoneOffset.UTC));
  }

  static RootKey rootKey(int fill) {
    byte[] bytes = new byte[RootKey.BYTES];
    Arrays.fill(bytes, (byte) fill);
    return RootKey.copyOf(bytes);
  }

  @Test
  void damagedCertificateIsIssuedAgain() throws Exception {
    var first = authorityAt(START).endpoint(List.of());
    var file = folder.resolve("endpoint.pem");
    var pem = Files.readAllBytes(file);
    // This letter is in the signature, so the certificate stays well-formed.
    int at = Files.readString(file).indexOf("-----END") - 12;
    at -= Character.isWhitespace(pem[at]) ? 2 : 0;
    pem[at] = (byte) (pem[at] == 'A' ? 'B' : 'A');
    Files.write(file, pem);
    var second = authorityAt(START).endpoint(List.of());
    assertNotEquals(first.key(), second.key());
    Files.delete(folder.resolve("endpoint.key"));
    assertNotEquals(second.key(), authorityAt(START).endpoint(List.of()).key());
  }
}
