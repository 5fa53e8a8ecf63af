package coffer.node.config.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.rootkey.WrappingKey.Age;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.EndpointTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transit key, and each way in which it can fail. */
final class TransitKeyTest {
  private static final byte[] KEY = new byte[32];

  @TempDir private Path folder = Path.of("");

  private static Secret token(String value) {
    return Secret.of("token-file", Optional.empty(), "COFFER_SEAL_TOKEN", Optional.of(value));
  }

  private static TransitKey key(URI url, String mount, String key, Secret token) {
    return new TransitKey(
        new TransitKey.Settings(url, mount, key, token, Optional.empty(), Optional.empty()));
  }

  private static TransitKey key(FakeTransit transit) {
    return key(transit.url(), "transit", "coffer", token(FakeTransit.TOKEN));
  }

  private static void assertReason(String expected, RuntimeException failure) {
    assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure.getMessage());
  }

  @Test
  void unwrapsWhatItWrapped() throws IOException {
    try (var transit = FakeTransit.start(Optional.empty())) {
      var wrapped = key(transit).wrap(KEY);
      assertArrayEquals(KEY, key(transit).unwrap(wrapped));
      var other = key(transit.url(), "transit", "other", token(FakeTransit.TOKEN));
      assertThrows(TamperedException.class, () -> other.unwrap(wrapped));
    }
  }

  @Test
  void rotationIsNoticedAndADeletionIsNotUndone() throws IOException {
    try (var transit = FakeTransit.start(Optional.empty())) {
      var key = key(transit);
      var wrapped = key.wrap(KEY);
      assertEquals(Age.CURRENT, key.ageOf(wrapped));
      transit.version = 2;
      assertEquals(Age.OUTDATED, key.ageOf(wrapped));
      transit.minDecryptionVersion = 2;
      assertReason(
          "min_decryption_version",
          assertThrows(RootKeyException.class, () -> key.unwrap(wrapped)));
      assertArrayEquals(KEY, key.unwrap(key.wrap(KEY)));

      transit.deleted = true;
      assertThrows(RootKeyException.class, () -> key.unwrap(wrapped));
      assertReason("has been deleted", assertThrows(RootKeyException.class, () -> key.wrap(KEY)));
      assertTrue(transit.deleted);
    }
  }

  @Test
  void refusalsNameTheirCauseButNotTheToken() throws IOException {
    try (var transit = FakeTransit.start(Optional.empty())) {
      var stranger = key(transit.url(), "transit", "coffer", token("s.wrong"));
      var refused = assertThrows(RootKeyException.class, () -> stranger.wrap(KEY));
      assertReason("refused to the token of COFFER_SEAL_TOKEN: permission denied", refused);
      assertFalse(String.valueOf(refused.getMessage()).contains("s.wrong"));
      var broken = key(transit.url(), "transit", "coffer", token("s.two\nlines"));
      assertFalse(
          String.valueOf(assertThrows(RootKeyException.class, () -> broken.wrap(KEY)).getMessage())
              .contains("s.two"));
      var elsewhere = key(transit.url(), "transits", "coffer", token(FakeTransit.TOKEN));
      assertReason(
          "there is no transit engine transits",
          assertThrows(RootKeyException.class, () -> elsewhere.wrap(KEY)));
    }
  }

  @Test
  void serviceThatIsDownOrSealedMayComeBack() throws IOException {
    URI url;
    try (var transit = FakeTransit.start(Optional.empty())) {
      url = transit.url();
      transit.sealed = true;
      assertReason(
          "status 503: Vault is sealed",
          assertThrows(UnreachableKeyException.class, () -> key(transit).wrap(KEY)));
    }
    var gone = key(url, "transit", "coffer", token(FakeTransit.TOKEN));
    assertReason(
        "does not answer", assertThrows(UnreachableKeyException.class, () -> gone.wrap(KEY)));
  }

  @Test
  void standbyRedirectsToTheActiveNode() throws IOException {
    try (var active = FakeTransit.start(Optional.empty());
        var standby = FakeTransit.start(Optional.empty())) {
      standby.active = Optional.of(active.url().toString());
      assertArrayEquals(KEY, key(standby).unwrap(key(standby).wrap(KEY)));
      assertEquals(1, active.renewals.get());

      active.active = Optional.of(standby.url().toString());
      assertReason(
          "has no active node",
          assertThrows(UnreachableKeyException.class, () -> key(standby).wrap(KEY)));
      standby.active = Optional.of("ftp://127.0.0.1");
      assertReason("api_addr", assertThrows(RootKeyException.class, () -> key(standby).wrap(KEY)));
    }
  }

  @Test
  void tokenIsRenewedAfterAQuarterOfItsLease() throws IOException {
    try (var transit = FakeTransit.start(Optional.empty())) {
      var now = new AtomicLong();
      var service = new JsonService("vault", transit.url(), Optional.empty());
      var renewal =
          new TokenRenewal(
              new VaultClient(service, token(FakeTransit.TOKEN), Optional.empty()), now::get);
      renewal.renewIfDue();
      now.set(TimeUnit.HOURS.toNanos(5));
      renewal.renewIfDue();
      assertEquals(1, transit.renewals.get());

      now.set(TimeUnit.HOURS.toNanos(6));
      transit.renewalStatus = 503;
      renewal.renewIfDue();
      transit.renewalStatus = 200;
      renewal.renewIfDue();
      renewal.renewIfDue();
      assertEquals(3, transit.renewals.get());
    }
  }

  @Test
  void tokenThatCannotBeRenewedStillUnwraps() throws IOException {
    try (var transit = FakeTransit.start(Optional.empty())) {
      for (int status : List.of(400, 403, 500)) {
        transit.renewalStatus = status;
        assertArrayEquals(KEY, key(transit).unwrap(key(transit).wrap(KEY)));
      }
      assertEquals(3, transit.renewals.get());
    }
  }

  @Test
  void certificateMustBeOfTheNamedAuthority() throws IOException {
    try (var rootKey = RootKey.copyOf(KEY)) {
      var authority = ClusterAuthority.open(folder.resolve("tls"), rootKey, Clock.systemUTC());
      var tls = new EndpointTls(authority, List.of("localhost"), Optional.empty());
      try (var transit = FakeTransit.start(Optional.of(tls.context()))) {
        assertReason(
            "its certificate is not trusted",
            assertThrows(RootKeyException.class, () -> key(transit).wrap(KEY)));
        var trusting =
            new TransitKey(
                new TransitKey.Settings(
                    transit.url(),
                    "transit",
                    "coffer",
                    token(FakeTransit.TOKEN),
                    Optional.empty(),
                    Optional.of(authority.certificateFile())));
        assertArrayEquals(KEY, trusting.unwrap(trusting.wrap(KEY)));

        try (var plain = FakeTransit.start(Optional.empty())) {
          transit.active = Optional.of(plain.url().toString());
          assertReason(
              "without TLS", assertThrows(RootKeyException.class, () -> trusting.wrap(KEY)));
        }
      }
    }
  }

  @Test
  void portWithoutTlsIsNamed() throws IOException {
    try (var plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> answerInPlaintext(plain));
      var url = URI.create("https://127.0.0.1:" + plain.getLocalPort());
      var key = key(url, "transit", "coffer", token(FakeTransit.TOKEN));
      assertReason("does not use TLS", assertThrows(RootKeyException.class, () -> key.wrap(KEY)));
    }
  }

  /** As servers written in Go do. */
  private static void answerInPlaintext(ServerSocket server) {
    try (var connection = server.accept()) {
      connection.getInputStream().read();
      var answer = "HTTP/1.0 400 Bad Request\r\n\r\n";
      connection.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
      connection.shutdownOutput();
      connection.getInputStream().readAllBytes();
    } catch (IOException ended) {
      // The test has its answer.
    }
  }

  @Test
  void tokenFileIsReadAtEachCallAndNotOpenToAll() throws IOException {
    var file = Files.writeString(folder.resolve("token"), "s.old\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    var token = Secret.of("token-file", Optional.of(file), "COFFER_SEAL_TOKEN", Optional.empty());
    try (var transit = FakeTransit.start(Optional.empty())) {
      var key = key(transit.url(), "transit", "coffer", token);
      assertReason(file + "", assertThrows(RootKeyException.class, () -> key.wrap(KEY)));
      Files.writeString(file, FakeTransit.TOKEN + "\n");
      assertArrayEquals(KEY, key.unwrap(key.wrap(KEY)));
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      assertReason("chmod o-rwx", assertThrows(RootKeyException.class, () -> key.wrap(KEY)));
      Files.delete(file);
      assertReason("does not exist", assertThrows(RootKeyException.class, () -> key.wrap(KEY)));
    }
  }
}
