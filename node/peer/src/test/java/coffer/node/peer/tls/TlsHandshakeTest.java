package coffer.node.peer.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.service.MovableClock;
import coffer.trust.Authorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of real handshakes on loopback, with host verification as in HTTPS clients. */
final class TlsHandshakeTest {
  private static final int ECHO = 42;
  private static final int TIMEOUT_MS = 10_000;
  private static final NodeName ONE = new NodeName("c1", "zone1-az1", "n1");
  private static final NodeName TWO = new NodeName("c1", "zone1-az1", "n2");

  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private ClusterAuthority authority;

  @BeforeEach
  void openTheAuthority() {
    authority = open("ours");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "::1",
        "localhost",
        "bucket.localhost",
        "demo--zone1-az1--x-s3.localhost",
        "bucket.s3.localhost",
        "s3.example.org",
        "bucket.s3.example.org"
      })
  void clientsAcceptCertifiedHosts(String host) throws Exception {
    SSLContext server =
        new EndpointTls(authority, List.of("s3.example.org"), Optional.empty()).context();
    assertEquals(ECHO, exchange(server, false, client(), host));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.2", "example.org", "a.b.localhost"})
  void clientsRejectOtherHosts(String host) {
    SSLContext server =
        new EndpointTls(authority, List.of("s3.example.org"), Optional.empty()).context();
    assertThrows(SSLException.class, () -> exchange(server, false, client(), host));
  }

  @Test
  void clientsGetRenewedCertificate() throws Exception {
    var issued = Instant.now().minus(ClusterAuthority.CERTIFICATE_LIFE).minusSeconds(60);
    var clock = new MovableClock(issued);
    authority =
        ClusterAuthority.open(folder.resolve("old"), ClusterAuthorityTest.rootKey(1), clock);
    var server = new EndpointTls(authority, List.of(), Optional.empty());
    assertFalse(server.renewIfDue());
    assertThrows(
        SSLException.class, () -> exchange(server.context(), false, client(), "127.0.0.1"));
    clock.set(Instant.now());
    assertTrue(server.renewIfDue());
    assertEquals(ECHO, exchange(server.context(), false, client(), "127.0.0.1"));
  }

  @ParameterizedTest
  @CsvSource({"RSA, 2048", "EC, 384", "Ed25519, 255"})
  void operatorsCertificateIsRenewedAndLeavesTheOwnNameToTheAuthority(String algorithm, int bits)
      throws Exception {
    IssuedPem.of("old.example.org").writeTo(folder);
    var files =
        new OperatorCertificate(folder.resolve("fullchain.pem"), folder.resolve("privkey.pem"));
    files.open(Instant.now());
    var server = new EndpointTls(authority, List.of(), Optional.of(files)).context();
    var anybody = Authorities.only(IssuedPem.AUTHORITY.getBytes(StandardCharsets.UTF_8));
    assertEquals(ECHO, exchange(server, false, anybody, "old.example.org"));

    var keys = IssuedPem.keys(algorithm, bits);
    IssuedPem.of(keys, Instant.now(), Duration.ofDays(1), "new.example.org").writeTo(folder);
    files.refresh(Instant.now());
    files.refresh(Instant.now());
    assertEquals(ECHO, exchange(server, false, anybody, "new.example.org"));

    var command = TlsContexts.trusting(authority.certificate());
    assertEquals(ECHO, exchange(server, false, command, EndpointTls.OWN_NAME.getAsciiName()));
    assertThrows(SSLException.class, () -> exchange(server, false, command, "127.0.0.1"));
  }

  @Test
  void clientRejectsOtherAuthority() {
    SSLContext server = new EndpointTls(authority, List.of(), Optional.empty()).context();
    SSLContext stranger = context(null, open("theirs").certificate());
    assertThrows(SSLException.class, () -> exchange(server, false, stranger, "127.0.0.1"));
  }

  @Test
  void nodesAuthenticateEachOther() throws Exception {
    assertEquals(ECHO, exchange(node(ONE), true, node(TWO), "127.0.0.1"));
  }

  @Test
  void nodeRequiresCertificateOfItsAuthority() {
    assertThrows(IOException.class, () -> exchange(node(ONE), true, client(), "127.0.0.1"));
    ClusterAuthority theirs = open("theirs");
    TlsIdentity stranger = theirs.node(TWO, List.of("127.0.0.1"));
    SSLContext forged = context(stranger, authority.certificate());
    assertThrows(IOException.class, () -> exchange(node(ONE), true, forged, "127.0.0.1"));
    TlsIdentity endpoint = authority.endpoint(List.of());
    SSLContext notANode = context(endpoint, authority.certificate());
    assertThrows(IOException.class, () -> exchange(node(ONE), true, notANode, "127.0.0.1"));
  }

  private SSLContext node(NodeName name) {
    return context(authority.node(name, List.of("127.0.0.1")), authority.certificate());
  }

  private SSLContext client() {
    return context(null, authority.certificate());
  }

  /**
   * Creates a context that trusts only the given authority.
   *
   * @param identity the presented certificate; null for none
   */
  private static SSLContext context(@Nullable TlsIdentity identity, X509Certificate authority) {
    try {
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setCertificateEntry("authority", authority);
      var trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      var context = SSLContext.getInstance("TLS");
      context.init(
          identity == null
              ? new KeyManager[0]
              : new KeyManager[] {new ReloadingKeyManager(identity)},
          trust.getTrustManagers(),
          null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new AssertionError(e);
    }
  }

  private ClusterAuthority open(String name) {
    return ClusterAuthority.open(
        folder.resolve(name), ClusterAuthorityTest.rootKey(1), Clock.systemUTC());
  }

  /** Connects, performs a handshake for {@code host}, and returns the byte sent by the server. */
  private static int exchange(
      SSLContext server, boolean clientCertificate, SSLContext client, String host)
      throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    try (SSLServerSocket listener =
        (SSLServerSocket) server.getServerSocketFactory().createServerSocket(0, 1, loopback)) {
      listener.setNeedClientAuth(clientCertificate);
      listener.setSoTimeout(TIMEOUT_MS);
      Thread answering = Thread.ofVirtual().start(() -> answerOne(listener));
      try (Socket plain = new Socket()) {
        plain.connect(new InetSocketAddress(loopback, listener.getLocalPort()), TIMEOUT_MS);
        plain.setSoTimeout(TIMEOUT_MS);
        try (SSLSocket socket =
            (SSLSocket)
                client.getSocketFactory().createSocket(plain, host, plain.getPort(), true)) {
          SSLParameters parameters = socket.getSSLParameters();
          parameters.setEndpointIdentificationAlgorithm("HTTPS");
          socket.setSSLParameters(parameters);
          return socket.getInputStream().read();
        }
      } finally {
        answering.join(TIMEOUT_MS);
      }
    }
  }

  private static void answerOne(SSLServerSocket listener) {
    try (Socket accepted = listener.accept()) {
      accepted.setSoTimeout(TIMEOUT_MS);
      accepted.getOutputStream().write(ECHO);
    } catch (IOException e) {
      // A rejected handshake also ends here; the test checks the client's side.
      return;
    }
  }
}
