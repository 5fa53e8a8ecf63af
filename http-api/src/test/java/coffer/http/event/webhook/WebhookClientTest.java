package coffer.http.event.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.outbound.TargetNetwork;
import coffer.store.event.Bound;
import coffer.store.event.Entry;
import coffer.store.event.EventMessage;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Webhook;
import coffer.store.event.Webhook.Format;
import coffer.store.event.Webhook.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Single requests to an endpoint that answers as it is told. */
final class WebhookClientTest {
  private static final Entry ENTRY = new Entry(255, MemoryOutbox.event("1", "a\n\"ключ\""));
  private static final String OK = "HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n";
  private static final String TAKEN = "taken";

  private final TargetSecrets secrets = new TargetSecrets(RootKey.copyOf(new byte[32]));
  private final WebhookClient client =
      new WebhookClient(
          secrets, TargetNetwork.OPEN, InstantSource.fixed(Instant.ofEpochSecond(1000)));
  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private String request = "";

  WebhookClientTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private Webhook webhook(Format format, Proof proof, String secret, int timeoutSeconds) {
    var url = URI.create("http://127.0.0.1:" + server.getLocalPort() + "/in?a=b");
    var sealed = proof == Proof.NONE ? null : secrets.seal("webhook/hook", secret);
    return new Webhook(
        "hook", url, format, proof, sealed, null, 1, timeoutSeconds, List.of(), Bound.USUAL);
  }

  private String outcome(Webhook webhook, String answer) throws IOException {
    var posted =
        client
            .post(webhook, ENTRY)
            .handle((done, failure) -> failure == null ? TAKEN : text(PostException.of(failure)));
    try (var socket = server.accept()) {
      var body =
          webhook.format() == Format.AWS ? EventMessage.aws(ENTRY) : EventMessage.minio(ENTRY);
      var buffer = new byte[8192];
      int length = 0;
      do {
        length += socket.getInputStream().read(buffer, length, buffer.length - length);
        request = new String(buffer, 0, length, UTF_8);
      } while (!request.endsWith(body));
      socket.getOutputStream().write(answer.getBytes(UTF_8));
      return posted.toCompletableFuture().join();
    }
  }

  private static String text(PostException failure) {
    return failure.reason() + (failure.pause().isZero() ? "" : " for " + failure.pause());
  }

  private String outcome(String answer, int timeoutSeconds) throws IOException {
    return outcome(webhook(Format.AWS, Proof.NONE, "", timeoutSeconds), answer);
  }

  @Test
  void aTokenIsABearersUnlessItHasAScheme() throws IOException {
    assertEquals(TAKEN, outcome(webhook(Format.MINIO, Proof.TOKEN, "abc", 60), OK));
    assertTrue(request.startsWith("POST /in?a=b HTTP/1.1\r\n"), request);
    assertTrue(request.contains("\r\nAuthorization: Bearer abc\r\n"), request);
    assertEquals(TAKEN, outcome(webhook(Format.MINIO, Proof.TOKEN, "Basic abc", 60), OK));
    assertTrue(request.contains("\r\nAuthorization: Basic abc\r\n"), request);
  }

  @Test
  void aSignatureCoversIdTimeAndBody() throws IOException {
    var key = "whsec_" + "A".repeat(32);
    var signature = Signature.withKey(key).orElseThrow();
    // From Python's hmac, with a key of 24 zeros.
    assertEquals(
        "v1,rgcxSOgthCwwbngvAb7wREiNzyMZmKjco5HbAMXf5R0=",
        signature.of("evt_1", 1000, "{}".getBytes(UTF_8)));
    assertEquals(TAKEN, outcome(webhook(Format.AWS, Proof.SIGNATURE, key, 60), OK));
    var expected =
        signature.of("evt_00000000000000FF", 1000, EventMessage.aws(ENTRY).getBytes(UTF_8));
    assertTrue(request.contains("\r\nwebhook-id: evt_00000000000000FF\r\n"), request);
    assertTrue(request.contains("\r\nwebhook-timestamp: 1000\r\n"), request);
    assertTrue(request.contains("\r\nwebhook-signature: " + expected + "\r\n"), request);
  }

  @Test
  void aRedirectIsAFailure() throws IOException {
    assertEquals(
        "it answered with status 307, and redirects are not followed",
        outcome("HTTP/1.1 307 Moved\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n", 60));
  }

  @Test
  void retryAfterIsRead() throws IOException {
    assertEquals(
        "it answered with status 429 for PT7S",
        outcome("HTTP/1.1 429 Busy\r\nretry-after: 7\r\nContent-Length: 0\r\n\r\n", 60));
  }

  @Test
  void garbageIsNotQuoted() throws IOException {
    assertEquals("its answer is not HTTP", outcome("Bearer abc\r\n\r\n", 60));
  }

  @Test
  void aLongAnswerIsNotAwaited() throws IOException {
    var head = "HTTP/1.1 200 OK\r\nContent-Length: 999999999\r\n\r\n";
    assertEquals(TAKEN, outcome(head + "x".repeat(64 << 10), 300));
  }

  @Test
  void silenceEnds() throws IOException {
    assertEquals("it did not answer in time", outcome("", 2));
  }

  @Test
  void theStatusCountsThoughTheBodyNeverEnds() throws IOException {
    assertEquals(TAKEN, outcome("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\nslow", 2));
  }
}
