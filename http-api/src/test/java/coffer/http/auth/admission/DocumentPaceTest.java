package coffer.http.auth.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.fakes.Samples;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentPaceTest {
  /** The bytes of one second. */
  private static final int SHARE = 1 << 20;

  private static final ActorSystem SYSTEM = ActorSystem.create("documents");
  private static final Materializer STREAMS = Materializer.matFromSystem(SYSTEM);

  private final AtomicLong now = new AtomicLong();
  private final List<Long> waitedMillis = new ArrayList<>();
  private final DocumentPace pace =
      new DocumentPace(
          32L * SHARE,
          now::get,
          nanos -> {
            waitedMillis.add(Duration.ofNanos(nanos).toMillis());
            return Runnable::run;
          });

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  private static S3Request request(String method, String target, int length) {
    var known = OptionalLong.of(length);
    var body = new Entity.Streamed(known, Source.never(), STREAMS);
    return Samples.request(method, target, Map.of()).with(known, body);
  }

  private void send(String account, S3Request request, int answerBytes) {
    var answer = CompletableFuture.completedFuture(S3Response.xml(200, new byte[answerBytes]));
    pace.handle(request, account, _ -> answer).toCompletableFuture().join();
  }

  private void delete(String account, int bytes) {
    send(account, request("POST", "/b?delete", bytes), 0);
  }

  private void read(String account) {
    send(account, Samples.request("GET", "/b/k", Map.of()), 0);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /b?delete, 1048576, true",
    "POST, /b/k?uploadId=u, 1048576, true",
    "PUT, /b?lifecycle, 1048576, true",
    "PUT, /b?lifecycle, 30000, false",
    "POST, /b?delete, 9000000, false",
    "PUT, /b/k, 1048576, false",
    "PUT, /b/k?uploadId=u&partNumber=1, 1048576, false",
    "POST, /b, 1048576, false"
  })
  void onlyLongDocumentsWait(String method, String target, int length, boolean waits) {
    read("other");
    for (int sent = 0; sent < 3; sent++) {
      send("a", request(method, target, length), 0);
    }
    assertEquals(waits ? List.of(0L, 1000L, 2000L) : List.of(), waitedMillis);
  }

  @Test
  void accountThatIsAloneDoesNotWait() {
    read("other");
    read("a");
    now.addAndGet(DocumentPace.COMPANY_NANOS);
    delete("a", SHARE);
    delete("a", SHARE);
    assertEquals(List.of(), waitedMillis);
  }

  @Test
  void accountsPayOnlyForThemselves() {
    delete("a", 4 * SHARE);
    delete("b", SHARE);
    now.addAndGet(Duration.ofSeconds(3).toNanos());
    delete("a", SHARE);
    delete("b", SHARE);
    assertEquals(List.of(0L, 0L, 1000L, 0L), waitedMillis);
  }

  @Test
  void answersAreCharged() {
    send("a", request("POST", "/b?delete", SHARE), 2 * SHARE);
    delete("a", SHARE);
    assertEquals(List.of(0L, 3000L), waitedMillis);
  }

  @Test
  void bodyOfUnknownLengthIsChargedAsItIsRead() {
    var bytes = Source.single(ByteString.fromArray(new byte[2 * SHARE]));
    var chunked =
        Samples.request("POST", "/b?delete", Map.of())
            .with(OptionalLong.empty(), new Entity.Streamed(bytes, STREAMS));
    pace.handle(
            chunked,
            "a",
            read -> read.entity().collect(2 * SHARE).thenApply(_ -> S3Response.empty(200)))
        .toCompletableFuture()
        .join();
    delete("a", SHARE);
    assertEquals(List.of(0L, 2000L), waitedMillis);
  }

  @Test
  void longWaitIsRefusedAndCostsNothing() {
    delete("a", 8 * SHARE);
    delete("a", 3 * SHARE);
    var refused = assertThrows(CompletionException.class, () -> delete("a", 8 * SHARE));
    assertTrue(RateRefusal.is(refused.getCause()));
    assertEquals(1, pace.refusals());

    now.addAndGet(Duration.ofSeconds(2).toNanos());
    read("other");
    delete("a", SHARE);
    assertEquals(List.of(0L, 8000L, 9000L), waitedMillis);
  }
}
