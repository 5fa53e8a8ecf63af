package coffer.lab.gateway;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GatewayTest {
  private static final int LARGE = 3_000_000;

  private final Traffic traffic = new Traffic(7);
  private final BlockingQueue<RequestRecord> records = new LinkedBlockingQueue<>();
  private final BlockingQueue<Execution> executions = new LinkedBlockingQueue<>();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private FakeNode one;
  private FakeNode two;
  private Gateway gateway;

  @BeforeEach
  void start() throws IOException {
    one = new FakeNode();
    two = new FakeNode();
    var zones = List.of(one.zone("zone1-az1"), two.zone("zone2-az1"));
    gateway =
        Gateway.start(
            zones,
            0,
            traffic,
            (attempt, execution) -> {
              executions.add(execution);
              records.add(attempt);
            },
            request -> Optional.of(new LocalPages.Response(200, "text/plain", request.path())));
  }

  @AfterEach
  void stop() {
    gateway.close();
    one.close();
    two.close();
  }

  @Test
  void largeBodiesPassBothWays() throws Exception {
    var body = new byte[LARGE];
    new Random(1).nextBytes(body);
    var zone = gateway.endpoint("zone1-az1");
    for (boolean expects : List.of(false, true)) {
      var put = request(zone, "/b/k").PUT(BodyPublishers.ofByteArray(body)).expectContinue(expects);
      assertEquals(200, send(put).statusCode());
      assertArrayEquals(body, one.body());
      var record = record();
      assertEquals(new S3Call("PutObject", "b", "k"), record.call());
      assertEquals(LARGE, record.sent());
    }
    assertArrayEquals(body, send(request(zone, "/b/k")).body());
    assertEquals(LARGE, record().received());
  }

  @Test
  void requestsSpreadOverTheZonesThatAnswer() throws Exception {
    for (int i = 0; i < 10; i++) {
      zoneThatServes("/b/k");
    }
    assertEquals(5, one.requests());
    assertEquals("zone2-az1", zoneThatServes("/d--zone2-az1--x-s3/k"));
    assertEquals("zone2-az1", zoneThatServes("/d--zone2-az1--x-s3/k"));
    assertEquals(7, two.requests());
    two.close();
    for (int i = 0; i < 4; i++) {
      assertEquals("zone1-az1", zoneThatServes("/b/k"));
    }
  }

  @Test
  void injectedErrorsLookLikeThoseOfS3() throws Exception {
    var rule = new TrafficRule(RequestFilter.ofOperation("GetObject"), 1, answer());
    try (var _ = traffic.apply("slow-down 100%", rule)) {
      var refused = send(request(gateway.endpoint(), "/b/k"));
      assertEquals(503, refused.statusCode());
      assertEquals("application/xml", refused.headers().firstValue("content-type").orElseThrow());
      assertTrue(refused.headers().firstValue("x-amz-request-id").isPresent());
      var body = new String(refused.body(), StandardCharsets.UTF_8);
      assertTrue(
          body.contains(
              "<Error><Code>SlowDown</Code><Message>Please reduce your request rate.</Message>"),
          body);
      var record = record();
      assertEquals("SlowDown", record.error());
      assertEquals(List.of("slow-down 100%"), record.faults());
      assertEquals(200, send(request(gateway.endpoint(), "/b?list-type=2")).statusCode());
    }
    assertEquals(200, send(request(gateway.endpoint(), "/b/k")).statusCode());
  }

  @ParameterizedTest
  @CsvSource({
    "kms, TrentService.Decrypt, SLOW_DOWN, 400, '{\"__type\":\"ThrottlingException\"'",
    "kms, TrentService.Decrypt, INTERNAL_ERROR, 500, '{\"__type\":\"KMSInternalException\"'",
    "sqs, AmazonSQS.SendMessage, SLOW_DOWN, 400, '{\"__type\":\"ThrottlingException\"'",
    "sts, , SLOW_DOWN, 400, <ErrorResponse><Error><Type>Sender</Type><Code>Throttling</Code>",
    "iam, , INTERNAL_ERROR, 500, <ErrorResponse><Error><Type>Receiver</Type><Code>ServiceFailure<"
  })
  void otherServicesFailInTheirOwnForm(
      String service, String target, ServiceError error, int status, String begin)
      throws Exception {
    var call =
        request(gateway.endpoint(), "/")
            .header(
                "Authorization", "Credential=id/20260101/us-east-1/" + service + "/aws4_request")
            .POST(BodyPublishers.ofString("{}"));
    Optional.ofNullable(target).ifPresent(name -> call.header("X-Amz-Target", name));
    try (var _ = traffic.apply("error", all(new Effect.Answer(error)))) {
      var refused = send(call);
      assertEquals(status, refused.statusCode());
      var body = new String(refused.body(), StandardCharsets.UTF_8);
      assertTrue(body.startsWith(begin), body);
      assertTrue(record().failed());
    }
  }

  @Test
  void aNewRunDoesNotRetryTheRequestsOfTheLast() throws Exception {
    try (var _ = traffic.apply("slow-down", all(answer()))) {
      for (int attempt : List.of(1, 2)) {
        send(request(gateway.endpoint(), "/b/k"));
        assertEquals(attempt, record().attempt());
      }
      traffic.restart(1);
      send(request(gateway.endpoint(), "/b/k"));
      assertEquals(1, record().attempt());
    }
  }

  @Test
  void onlyConditionalWritesMeetAConflict() throws Exception {
    try (var _ = traffic.apply("conflict", all(new Effect.Answer(ServiceError.CONFLICT)))) {
      var put = request(gateway.endpoint(), "/b/k").PUT(BodyPublishers.ofString("data"));
      var refused = send(put.copy().header("If-None-Match", "*"));
      assertEquals(409, refused.statusCode());
      assertTrue(new String(refused.body()).contains("<Code>ConditionalRequestConflict</Code>"));
      assertTrue(record().failed());
      assertEquals(0, one.requests() + two.requests());
      assertEquals(200, send(put).statusCode());
      var read = request(gateway.endpoint(), "/b/k").header("If-Match", "x");
      assertEquals(200, send(read).statusCode());
    }
  }

  @Test
  void anErrorFollowsTheStatus200OfLongOperations() throws Exception {
    var late = all(new Effect.Answer(ServiceError.LATE_INTERNAL_ERROR));
    try (var _ = traffic.apply("error-in-200", late)) {
      var complete =
          request(gateway.endpoint(), "/b/k?uploadId=u").POST(BodyPublishers.ofString("<a/>"));
      var copy =
          request(gateway.endpoint(), "/b/k")
              .header("x-amz-copy-source", "b/other")
              .PUT(BodyPublishers.noBody());
      for (var request : List.of(complete, complete.copy().expectContinue(true), copy)) {
        var answer = send(request);
        assertEquals(200, answer.statusCode());
        var document = new Document(answer.body().length);
        document.accept(ByteBuffer.wrap(answer.body()));
        assertEquals("InternalError", document.first("Code"));
        var record = record();
        assertTrue(record.failed() && record.change().equals(Change.NONE), record::toString);
      }
      assertEquals(0, one.requests() + two.requests());
      send(request(gateway.endpoint(), "/b/k").PUT(BodyPublishers.ofString("data")));
      assertTrue(record().acknowledged());
    }
  }

  private static Effect answer() {
    return new Effect.Answer(ServiceError.SLOW_DOWN);
  }

  @Test
  void aResetBeforeTheAnswerComesAfterTheRequestWasCarriedOut() throws Exception {
    try (var _ = traffic.apply("reset", all(new Effect.ResetBeforeAnswer()))) {
      var put = request(gateway.endpoint(), "/b/k").PUT(BodyPublishers.ofString("data"));
      assertThrows(IOException.class, () -> send(put));
      assertEquals(RequestRecord.RESET, record().error());
      assertEquals(
          "data",
          new String(one.body().length > 0 ? one.body() : two.body(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void onlyTheRetryOfAnExecutedWriteIsRefusedForThatReason() throws Exception {
    var create =
        request(gateway.endpoint("zone1-az1"), "/b/k")
            .header("If-None-Match", "*")
            .PUT(BodyPublishers.ofString("data"));
    var winner = create.copy().header("amz-sdk-invocation-id", "winner");
    var loser = create.copy().header("amz-sdk-invocation-id", "loser");
    try (var _ = traffic.apply("reset", all(new Effect.ResetBeforeAnswer()))) {
      assertThrows(IOException.class, () -> send(winner));
      assertEquals(Execution.EXECUTED, executions.poll());
      assertThrows(IOException.class, () -> send(loser));
      assertEquals(Execution.NONE, executions.poll());
    }
    assertEquals(412, send(winner).statusCode());
    assertEquals(Execution.RETRY_REFUSED, executions.poll(30, TimeUnit.SECONDS));
    assertEquals(412, send(loser).statusCode());
    assertEquals(Execution.NONE, executions.poll(30, TimeUnit.SECONDS));
  }

  @Test
  void bodiesAreCutWithinInBothDirections() throws Exception {
    var zone = gateway.endpoint("zone1-az1");
    var put = request(zone, "/b/k").PUT(BodyPublishers.ofByteArray(new byte[LARGE]));
    send(put);
    record();
    try (var _ = traffic.apply("reset", all(new Effect.ResetInBody()))) {
      assertThrows(IOException.class, () -> send(request(zone, "/b/k")));
      var read = record();
      assertTrue(read.received() > 0 && read.received() < LARGE, read.toString());
      assertTrue(read.failed());
      assertThrows(IOException.class, () -> send(put));
      var written = record();
      assertTrue(written.sent() > 0 && written.sent() < LARGE, written.toString());
      assertEquals(RequestRecord.RESET, written.error());
    }
  }

  @Test
  void aRequestWithoutAnswerGoesOnWhenTheFaultEnds() throws Exception {
    var applied = traffic.apply("no-answer", all(Effect.NoAnswer.LASTING));
    try (var impatient = new Socket("127.0.0.1", gateway.endpoint().getPort())) {
      impatient
          .getOutputStream()
          .write(
              "GET /b/k HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    }
    assertEquals(RequestRecord.CLIENT_CLOSED, record().error());
    var waiting =
        client.sendAsync(request(gateway.endpoint(), "/b/k").build(), BodyHandlers.ofByteArray());
    assertThrows(
        java.util.concurrent.TimeoutException.class, () -> waiting.get(100, TimeUnit.MILLISECONDS));
    applied.close();
    assertEquals(200, waiting.get(30, TimeUnit.SECONDS).statusCode());
  }

  @Test
  void linesAreSlowAndLate() throws Exception {
    var zone = gateway.endpoint("zone1-az1");
    send(request(zone, "/b/k").PUT(BodyPublishers.ofByteArray(new byte[50_000])));
    record();
    var late = all(new Effect.Latency(Duration.ofMillis(100), Duration.ofMillis(50)));
    try (var _ = traffic.apply("late", late);
        var _ = traffic.apply("slow", all(new Effect.Bandwidth(500_000)))) {
      send(request(zone, "/b/k"));
    }
    var record = record();
    assertTrue(record.latency().toMillis() >= 200, record.toString());
    assertEquals(List.of("late", "slow"), record.faults());
  }

  @Test
  void lostPacketsComeLater() throws Exception {
    var body = BodyPublishers.ofByteArray(new byte[200_000]);
    try (var _ = traffic.apply("loss", all(new Effect.Loss(0.1)))) {
      assertEquals(200, send(request(gateway.endpoint(), "/b/k").PUT(body)).statusCode());
    }
    var record = record();
    assertTrue(record.latency().toMillis() >= 200, record.toString());
    assertEquals(List.of("loss"), record.faults());
  }

  @Test
  void sessionsEndEarly() throws Exception {
    var rule = all(new Effect.SessionsEnd(Duration.ofMillis(50)));
    try (var _ = traffic.apply("session-ends 50ms", rule)) {
      var used = request(gateway.endpoint(), "/b/k").header("x-amz-s3session-token", "token");
      assertEquals(200, send(used).statusCode());
      TimeUnit.MILLISECONDS.sleep(60);
      assertEquals(403, send(used).statusCode());
      record();
      assertEquals("AccessDenied", record().error());
      assertEquals(200, send(request(gateway.endpoint(), "/b/k")).statusCode());
    }
  }

  @Test
  void theLabsPagesAnswerProgramsOfThisMachineOnly() throws Exception {
    assertEquals(200, send(request(gateway.endpoint(), "/-/lab/faults")).statusCode());
    assertEquals(0, one.requests() + two.requests());
    for (var head :
        List.of("Host: evil.example", "Host: localhost\r\nOrigin: http://evil.example")) {
      try (var socket = new Socket("127.0.0.1", gateway.endpoint().getPort())) {
        socket
            .getOutputStream()
            .write(
                ("GET /-/lab/ HTTP/1.1\r\n" + head + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
        assertEquals(
            "HTTP/1.1 403",
            new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
      }
    }
  }

  private static TrafficRule all(Effect effect) {
    return TrafficRule.always(RequestFilter.ALL, effect);
  }

  private static HttpRequest.Builder request(URI endpoint, String path) {
    return HttpRequest.newBuilder(endpoint.resolve(path));
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofByteArray());
  }

  /** Waits for the request's record, which the gateway may deliver after the answer. */
  private String zoneThatServes(String path) throws Exception {
    send(request(gateway.endpoint(), path));
    return record().zone();
  }

  private RequestRecord record() throws InterruptedException {
    return Optional.ofNullable(records.poll(30, TimeUnit.SECONDS)).orElseThrow();
  }
}
