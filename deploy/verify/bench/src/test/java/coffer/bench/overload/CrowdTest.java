package coffer.bench.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.bench.wire.Client;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests with a server that refuses each upload before it has read the body. */
final class CrowdTest {
  private static Tally refusedWith(String code, Duration length, Crowd.Guard guard)
      throws IOException, InterruptedException {
    var error = "<Error><Code>" + code + "</Code></Error>";
    var response =
        "HTTP/1.1 503 No\r\nRetry-After: 60\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(error.length(), error);
    try (var listening = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
      Thread.ofPlatform().daemon().start(() -> answer(listening, response));
      var endpoints = List.of(new Endpoint(false, "127.0.0.1", listening.getLocalPort()));
      var user = Credentials.of("id", "secret", "");
      var target = new Target("", endpoints, "b", "us-east-1", user, new Encryption.S3(), false);
      var tls = TrustedCertificates.ofJvm();
      return new Crowd(new Transfers(true, 32 << 20), 3, length, guard)
          .run(number -> new Client(target, number, tls));
    }
  }

  private static void answer(ServerSocket listening, String response) {
    while (!listening.isClosed()) {
      try (var socket = listening.accept()) {
        socket.getInputStream().readNBytes(10);
        socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
      } catch (IOException closed) {
        // The test is over.
      }
    }
  }

  @Test
  void waitsAfterSlowDown() throws Exception {
    var tally = refusedWith("SlowDown", Duration.ofSeconds(1), () -> {});
    assertTrue(tally.slowDowns() >= 1 && tally.slowDowns() <= 3, tally.slowDowns() + " SlowDowns");
    assertEquals(List.of(), tally.notes());
    assertEquals(0, tally.bytes());
  }

  @Test
  void countsOtherErrorsByTheirCode() throws Exception {
    var tally = refusedWith("ServiceUnavailable", Duration.ofSeconds(1), () -> {});
    assertEquals(0, tally.slowDowns());
    assertEquals(
        "errors {ServiceUnavailable=" + tally.otherErrors() + "}", tally.notes().getFirst());
  }

  @Test
  void endsWhenItsGuardFails() {
    Crowd.Guard full =
        () -> {
          throw new IOException("full");
        };
    var failed =
        assertThrows(IOException.class, () -> refusedWith("SlowDown", Duration.ofHours(1), full));
    assertEquals("full", failed.getMessage());
  }

  @Test
  void backsOffAnewForEachTransfer() {
    var cut = new IOException();
    assertEquals(Duration.ofMillis(50), Crowd.pause(cut, 0, 0.5));
    assertEquals(Duration.ofMillis(400), Crowd.pause(cut, 2, 1));
    assertEquals(Duration.ofMillis(100), Crowd.pause(cut, 3, 1));
  }
}
