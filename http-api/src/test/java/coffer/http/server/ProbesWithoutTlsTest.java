package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of plain HTTP at a port with TLS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProbesWithoutTlsTest {
  private static final String HEADERS = "\r\nHost: b.s3.test\r\nAuthorization: secret\r\n\r\n";
  private static final String NEXT = "GET /b/k HTTP/1.1" + HEADERS;

  private final ActorSystem system = ActorSystem.create("probes-without-tls-test");
  private final List<S3Request> seen = new CopyOnWriteArrayList<>();
  private HttpServer.Bound server;

  @BeforeAll
  void bind() throws Exception {
    var tls = SSLContext.getInstance("TLS");
    tls.init(null, null, null);
    var settings =
        new HttpServer.Settings(
            "127.0.0.1", 0, List.of("s3.test"), Optional.of(tls), TrustedProxies.NONE);
    server =
        HttpServer.bind(
                system,
                settings,
                request -> {
                  seen.add(request);
                  return CompletableFuture.completedFuture(S3Response.empty(200));
                },
                Optional.empty())
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
  }

  @BeforeEach
  void forgetRequests() {
    seen.clear();
  }

  @AfterAll
  void stop() throws Exception {
    server.terminate(Duration.ofSeconds(1)).toCompletableFuture().get(10, TimeUnit.SECONDS);
    system.terminate();
  }

  @ParameterizedTest
  @CsvSource({
    "GET /-/ready HTTP/1.1, /-/ready",
    "HEAD /-/live HTTP/1.0, /-/live",
    "GET /-/restartable HTTP/1.1, /-/restartable",
    "HEAD /minio/health/ready HTTP/1.1, /-/ready"
  })
  void probeIsAnsweredAndNothingElseOfItsConnectionIsSeen(String line, String path)
      throws IOException {
    try (var client = new RawClient(server.port())) {
      var answer = client.send(line + HEADERS + NEXT).send(NEXT).readAll();
      assertTrue(answer.startsWith("HTTP/1.1 200"), answer);
    }
    assertEquals(List.of(path), seen.stream().map(S3Request::rawPath).toList());
    assertFalse(seen.getFirst().headers().has("authorization"));
    assertEquals(Optional.empty(), seen.getFirst().bucket().filter("b"::equals));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /b/k",
        "GET /-/status",
        "GET /-/metrics",
        "PUT /-/ready",
        "GET /-/ready/../../b/k",
        "GET /minio/health/live?acl"
      })
  void everyOtherRequestNeedsTls(String start) throws IOException {
    try (var client = new RawClient(server.port())) {
      assertFalse(client.send(start + " HTTP/1.1" + HEADERS).readAll().contains("HTTP/"));
    }
    assertEquals(List.of(), seen);
  }
}
