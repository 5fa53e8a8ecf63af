package coffer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.server.ErrorResponse;
import coffer.http.server.HttpServer;
import coffer.http.server.TrustedProxies;
import coffer.http.wire.Connection;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import coffer.store.text.XmlWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;

final class LongRunningResponsesTest {
  private static final Duration INTERVAL_MAX = Duration.ofMillis(50);

  private static S3Response copied() {
    return S3Response.xml(200, XmlWriter.document("CopyObjectResult").text("ETag", "e").bytes());
  }

  private static S3Response refused() {
    return ErrorResponse.of(new S3Exception(S3Error.SlowDown), false, "/b/k", "id");
  }

  @Test
  void fastResponseKeepsItsStatus() {
    var answers = new LongRunningResponses(Duration.ofMinutes(1));
    var answer = new CompletableFuture<S3Response>();
    var given =
        answers.keepAlive(Samples.request("PUT", "/b/k", Map.of()), answer, new EarlyHeaders());
    var refused = refused();
    answer.complete(refused);
    assertSame(refused, given.toCompletableFuture().join());
  }

  @Test
  void responseDoesNotBeginWithoutItsHeaders() throws Exception {
    var demanded = new CompletableFuture<Boolean>();
    var early = new EarlyHeaders();
    early.offerOnDemand(
        () -> {
          demanded.complete(true);
          return new CompletableFuture<>();
        });
    var answer = new CompletableFuture<S3Response>();
    var given =
        new LongRunningResponses(INTERVAL_MAX)
            .keepAlive(Samples.request("PUT", "/b/k", Map.of()), answer, early);
    assertTrue(demanded.get(10, TimeUnit.SECONDS));
    var copied = copied();
    answer.complete(copied);
    assertSame(copied, given.toCompletableFuture().join());
  }

  @Test
  void spacesAreSentUntilTheDocument() throws Exception {
    var copied = "<CopyObjectResult [^>]*><ETag>e</ETag></CopyObjectResult>";
    assertEquals("", lateResponse(copied()).replaceFirst(copied, "").strip());
    assertTrue(lateResponse(refused()).strip().startsWith("<Error><Code>SlowDown</Code>"));
  }

  /**
   * Completes the response after the client has read the declaration and a space; returns the rest.
   */
  private static String lateResponse(S3Response response) throws Exception {
    var system = ActorSystem.create("long-running-responses-test");
    var answer = new CompletableFuture<S3Response>();
    try (var client = HttpClient.newHttpClient()) {
      int port = serve(system, request -> answer);
      var begun =
          client.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/b/k")).build(),
              HttpResponse.BodyHandlers.ofInputStream());
      assertEquals(200, begun.statusCode());
      assertEquals(Optional.of("promised"), begun.headers().firstValue("x-amz-version-id"));
      var beginning = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n ";
      assertEquals(beginning, text(begun.body().readNBytes(beginning.length())));
      answer.complete(response);
      return text(begun.body().readAllBytes());
    } finally {
      system.terminate();
    }
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static int serve(
      ActorSystem system, Function<S3Request, CompletionStage<S3Response>> operation)
      throws Exception {
    var answers = new LongRunningResponses(INTERVAL_MAX);
    var early = new EarlyHeaders();
    early.offer(Map.of("x-amz-version-id", "promised"));
    return bind(system, request -> answers.keepAlive(request, operation.apply(request), early));
  }

  private static int bind(
      ActorSystem system, Function<S3Request, CompletionStage<S3Response>> operation)
      throws Exception {
    return HttpServer.bind(
            system,
            new HttpServer.Settings(
                "127.0.0.1", 0, List.of(), Optional.empty(), TrustedProxies.NONE),
            operation,
            Optional.empty())
        .toCompletableFuture()
        .get(10, TimeUnit.SECONDS)
        .port();
  }

  /** An upload that has waited for admission is dropped then. */
  @Test
  void connectionIsClosedOnceALongBodyHasBeenRead() throws Exception {
    var system = ActorSystem.create("long-body-test");
    var read = new CompletableFuture<Connection>();
    try {
      int port =
          bind(
              system,
              request -> {
                request.connection().admit(Principal.root("111111111111"));
                request
                    .entity()
                    .bytes()
                    .run(system)
                    .thenRun(() -> read.complete(request.connection()));
                return new CompletableFuture<>();
              });
      try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
        var head = "PUT /b/k HTTP/1.1\r\nHost: h\r\nContent-Length: 1100000\r\n\r\n";
        client.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        client.getOutputStream().write(new byte[1_100_000]);
      }
      var connection = read.get(10, TimeUnit.SECONDS);
      long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
      while (!connection.isClosed() && System.nanoTime() < deadline) {
        Thread.onSpinWait();
      }
      assertTrue(connection.isClosed());
    } finally {
      system.terminate();
    }
  }

  /** A copy must end if its client has disconnected, and only then. */
  @Test
  void connectionIsClosedAfterClientDisconnects() throws Exception {
    var system = ActorSystem.create("closed-connection-test");
    var connection = new CompletableFuture<Connection>();
    try {
      int port =
          serve(
              system,
              request -> {
                connection.complete(request.connection());
                return new CompletableFuture<>();
              });
      try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
        var head = "PUT /b/k HTTP/1.1\r\nHost: h\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
        client.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        assertTrue(client.getInputStream().readNBytes(300).length > 0);
        assertFalse(connection.join().isClosed());
      }
      long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
      while (!connection.join().isClosed() && System.nanoTime() < deadline) {
        Thread.onSpinWait();
      }
      assertTrue(connection.join().isClosed());
    } finally {
      system.terminate();
    }
  }
}
