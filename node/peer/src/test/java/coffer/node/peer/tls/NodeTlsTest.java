package coffer.node.peer.tls;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.kms.service.MovableClock;
import coffer.stage.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the renewal of node certificates at run time, and of trust. */
final class NodeTlsTest {
  private static final NodeName ONE = new NodeName("c1", "zone1-az1", "n1");
  private static final NodeName TWO = new NodeName("c1", "zone1-az1", "n2");
  private static final List<String> HERE = List.of("127.0.0.1");

  /**
   * Certificates issued at that time have less than a third of their lifetime left, but are still
   * valid.
   */
  @SuppressWarnings("TimeInStaticInitializer")
  private static final Instant THEN = Instant.now().minus(Duration.ofDays(61));

  @TempDir private Path folder;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private MovableClock clock;

  @SuppressWarnings("NullAway.Init") // by JUnit
  private ClusterAuthority authority;

  @BeforeEach
  void openTheAuthority() {
    clock = new MovableClock(THEN);
    authority = ClusterAuthority.open(folder.resolve("one"), rootKey(1), clock);
  }

  @Test
  void newConnectionsUseRenewedCertificate() throws Exception {
    var server = new NodeTls(authority, ONE, HERE);
    var client = new NodeTls(authority, TWO, HERE);
    var keyManager = server.keyManager();
    try (var listener = new Listener(server)) {
      var before = listener.connect(client);
      assertEquals(server.identity().certificate(), before.server());
      assertFalse(server.renewIfDue());
      clock.set(Instant.now());
      assertTrue(server.renewIfDue());
      assertTrue(client.renewIfDue());
      assertFalse(client.renewIfDue());
      var after = listener.connect(client);
      assertNotEquals(before.server(), after.server());
      assertEquals(server.identity().certificate(), after.server());
      assertEquals(client.identity().certificate(), after.client());
      assertEquals(keyManager, server.keyManager());
    }
  }

  @Test
  void handshakeKeepsInitialIdentity() {
    var tls = new NodeTls(authority, ONE, HERE);
    var key = tls.keyManager();
    var alias = key.chooseEngineServerAlias("EC", null, null);
    var chain = key.getCertificateChain(alias);
    clock.set(Instant.now());
    assertTrue(tls.renewIfDue());
    assertArrayEquals(chain, key.getCertificateChain(alias));
    assertNotEquals(alias, key.chooseEngineServerAlias("EC", null, null));
  }

  @Test
  void onlyNodesOfTheClusterAreTrusted() throws CertificateException {
    var trust = new NodeTls(authority, ONE, HERE).trustManager();
    trust.checkClientTrusted(chain(authority.node(TWO, HERE)), "EC");
    var other = authority.node(new NodeName("c2", "zone1-az1", "n3"), HERE);
    assertThrows(CertificateException.class, () -> trust.checkClientTrusted(chain(other), "EC"));
    var endpoint = authority.endpoint(List.of());
    assertThrows(CertificateException.class, () -> trust.checkServerTrusted(chain(endpoint), "EC"));
    var stranger = ClusterAuthority.open(folder.resolve("theirs"), rootKey(1), clock);
    var forged = stranger.node(TWO, HERE);
    assertThrows(CertificateException.class, () -> trust.checkClientTrusted(chain(forged), "EC"));
  }

  @ParameterizedTest
  @CsvSource({"365, is not valid before", "-365, expired at"})
  void wrongClockIsNamedAndItsCertificateRenewedAtOnce(int days, String cause) throws Exception {
    var client = new NodeTls(authority, ONE, HERE);
    clock.set(Instant.now().plus(Duration.ofDays(days)));
    var server = new NodeTls(authority, TWO, HERE);
    var renewalAsked = new AtomicBoolean();
    server.onInvalidCertificate(() -> renewalAsked.set(true));
    try (var listener = new Listener(server)) {
      var refusal = Reason.of(assertThrows(IOException.class, () -> listener.connect(client)));
      assertTrue(refusal.contains(cause) && refusal.contains("check the clocks"), refusal);
      assertTrue(client.failures().recent().getOrDefault(TWO.node(), "").contains(cause));
      assertTrue(renewalAsked.get());

      clock.set(Instant.now());
      assertTrue(server.renewIfDue());
      listener.connect(client);
      assertEquals(Map.of(), client.failures().recent());
    }
  }

  @Test
  void certificateNamesNode() {
    assertEquals(Optional.of(ONE), NodeName.of(authority.node(ONE, HERE).certificate()));
    assertEquals(Optional.empty(), NodeName.of(authority.endpoint(List.of()).certificate()));
  }

  @Test
  void adoptedAuthorityIssuesCertificates() throws CertificateException {
    var key = authority.exportKey();
    var adopted =
        ClusterAuthority.adopt(
            folder.resolve("two"), rootKey(2), authority.certificate(), key, clock);
    assertEquals(authority.certificate(), adopted.certificate());
    new NodeTls(authority, ONE, HERE)
        .trustManager()
        .checkClientTrusted(chain(adopted.node(TWO, HERE)), "EC");
    assertEquals(
        authority.certificate(),
        ClusterAuthority.adopt(
                folder.resolve("two"), rootKey(2), authority.certificate(), key, clock)
            .certificate());
  }

  @Test
  void adoptionRequiresKeyAndNoOtherAuthority() {
    var other = ClusterAuthority.open(folder.resolve("other"), rootKey(1), clock);
    assertThrows(
        TlsException.class,
        () ->
            ClusterAuthority.adopt(
                folder.resolve("other"),
                rootKey(1),
                authority.certificate(),
                authority.exportKey(),
                clock));
    assertThrows(
        TlsException.class,
        () ->
            ClusterAuthority.adopt(
                folder.resolve("new"),
                rootKey(1),
                authority.certificate(),
                other.exportKey(),
                clock));
  }

  private static RootKey rootKey(int fill) {
    return ClusterAuthorityTest.rootKey(fill);
  }

  private static X509Certificate[] chain(TlsIdentity identity) {
    return identity.chain().toArray(X509Certificate[]::new);
  }

  /** The certificates presented by both sides. */
  private record Shown(X509Certificate server, X509Certificate client) {}

  /** A server with one socket per connection, where the node's server uses TLS engines. */
  private static final class Listener implements AutoCloseable {
    private final ServerSocket plain = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
    private final NodeTls tls;

    Listener(NodeTls tls) throws IOException {
      this.tls = tls;
    }

    Shown connect(NodeTls client) throws Exception {
      var accepted = new CompletableFuture<X509Certificate>();
      Thread.ofVirtual().start(() -> accept(accepted));
      try (var socket =
          (SSLSocket)
              client
                  .context()
                  .getSocketFactory()
                  .createSocket(
                      new Socket(plain.getInetAddress(), plain.getLocalPort()),
                      "127.0.0.1",
                      plain.getLocalPort(),
                      true)) {
        socket.setSSLParameters(NodeTls.clientParameters());
        socket.startHandshake();
        socket.getOutputStream().write(1);
        var shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        return new Shown(shown, accepted.get());
      }
    }

    private void accept(CompletableFuture<X509Certificate> seen) {
      try (var socket = plain.accept();
          var secure =
              (SSLSocket) tls.context().getSocketFactory().createSocket(socket, null, true)) {
        secure.setUseClientMode(false);
        secure.setNeedClientAuth(true);
        secure.getInputStream().read();
        seen.complete((X509Certificate) secure.getSession().getPeerCertificates()[0]);
      } catch (IOException failed) {
        seen.completeExceptionally(failed);
      }
    }

    @Override
    public void close() throws IOException {
      plain.close();
    }
  }
}
