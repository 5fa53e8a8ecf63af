package coffer.http.server.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.server.ErrorResponse;
import coffer.http.wire.Connection;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.leniency.Strictness;
import coffer.metrics.Metrics;
import coffer.policy.Principal;
import coffer.store.object.Plaintext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoadControlTest {
  private static final long LARGE = 8 << 20;
  private static final int LARGE_FLOOR = 4;
  private static final int CONNECTIONS = 100;
  private static final ActorSystem SYSTEM = ActorSystem.create("load");
  private static final Materializer STREAMS = Materializer.matFromSystem(SYSTEM);

  private final Deque<Runnable> ticks = new ArrayDeque<>();
  private final AtomicLong now = new AtomicLong();
  private double cpuLoad = 1;
  private final FakeHeap heap = new FakeHeap();
  private LoadControl load = withHeap(1 << 30);

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  private LoadControl withHeap(long bytes) {
    return new LoadControl(
        new LoadControl.Resources(2, bytes, CONNECTIONS),
        new Lane.Scheduler(now::get, Runnable::run, ticks::add),
        () -> cpuLoad,
        heap);
  }

  private static final class FakeHeap implements HeapPressure.Heap {
    private double live;
    private double afterCollection;

    @Override
    public boolean keepsMoreThan(double part) {
      return afterCollection > part;
    }

    @Override
    public void collect() {
      afterCollection = live;
    }
  }

  /** A request whose operation ends when the test says so. */
  private final class Call {
    private final CompletableFuture<S3Response> result = new CompletableFuture<>();
    private final CompletableFuture<S3Response> response;
    private S3Request admitted;
    private Turn turn;

    Call(String account, S3Request request) {
      response =
          load.handle(
                  request,
                  account,
                  (timed, next) -> {
                    admitted = timed;
                    turn = next;
                    return result;
                  })
              .toCompletableFuture();
    }

    boolean started() {
      return admitted != null;
    }

    void finish() {
      result.complete(S3Response.empty(200));
    }

    S3Exception refusal() {
      assertTrue(response.isCompletedExceptionally());
      return S3Errors.forClient(response.exceptionNow());
    }
  }

  private Call put(String account, String bucket, long length, Map<String, String> headers) {
    var known = OptionalLong.of(length);
    var body = new Entity.Streamed(known, Source.never(), STREAMS);
    return new Call(
        account, Samples.request("PUT", "/" + bucket + "/k", headers).with(known, body));
  }

  private Call putOn(Connection connection, Entity.Streamed body) {
    var head = Samples.request("PUT", "/b/k", Map.of());
    return new Call("a", on(connection, head.with(body.length(), body)));
  }

  private static S3Request on(Connection connection, S3Request head) {
    return new S3Request(
        head.method(),
        head.rawPath(),
        head.rawQuery(),
        head.query(),
        head.headers(),
        head.bucket(),
        head.key(),
        head.contentLength(),
        head.entity(),
        "",
        false,
        "id",
        connection,
        head.tlsVersion(),
        head.facts(),
        head.via(),
        Strictness.LENIENT);
  }

  private List<Call> puts(String account, int count) {
    return IntStream.range(0, count).mapToObj(_ -> put(account, "b", LARGE, Map.of())).toList();
  }

  private Call get(String bucket) {
    return new Call("a", Samples.request("GET", "/" + bucket + "/k", Map.of()));
  }

  private static long started(List<Call> calls) {
    return calls.stream().filter(Call::started).count();
  }

  private void pass(Duration time) {
    for (long period = 0; period < time.dividedBy(Period.SHORTEST); period++) {
      now.addAndGet(Period.SHORTEST.toNanos());
      var due = List.copyOf(ticks);
      ticks.clear();
      due.forEach(Runnable::run);
    }
  }

  @Test
  void requestsBeyondTheLimitWaitAndStartInOrder() {
    var calls = puts("a", 10);
    assertEquals(LARGE_FLOOR, started(calls));
    calls.getFirst().finish();
    calls.get(1).result.completeExceptionally(new S3Exception(S3Error.AccessDenied));
    assertTrue(calls.subList(0, 6).stream().allMatch(Call::started));
    assertTrue(calls.subList(6, 10).stream().noneMatch(Call::started));
    assertEquals(Optional.empty(), load.overload());
  }

  @Test
  void smallRequestsDoNotWaitBehindLargeOnes() {
    puts("a", 40);
    assertTrue(
        List.of(get("b"), put("a", "b", 4096, Map.of()), put("a", "b", 1 << 20, Map.of())).stream()
            .allMatch(Call::started));
  }

  @ParameterizedTest
  @CsvSource({"4096, true", "8388608, false", "-1, false", "99999999999999999999, false"})
  void chunkedBodiesGoByTheirDecodedLength(String decoded, boolean starts) {
    puts("a", 40);
    var body = new Entity.Streamed(OptionalLong.empty(), Source.never(), STREAMS);
    var head = Samples.request("PUT", "/b/k", Map.of("x-amz-decoded-content-length", decoded));
    assertEquals(starts, new Call("a", head.with(OptionalLong.empty(), body)).started());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bodyThatHasWaitedFailsIfItsClientIsGoneAtItsEnd(boolean leaves) throws Exception {
    var closed = new AtomicBoolean();
    var connection =
        new Connection() {
          @Override
          public void admit(Principal caller) {}

          @Override
          public boolean isClosed() {
            return closed.get();
          }
        };
    var others = puts("a", LARGE_FLOOR);
    var known = OptionalLong.of(LARGE);
    var late =
        Source.single(ByteString.fromString("all"))
            .initialDelay(Duration.ofMillis(100))
            .map(
                bytes -> {
                  closed.set(leaves);
                  return bytes;
                });
    var body = new Entity.Streamed(known, late, STREAMS);
    var call = putOn(connection, body);
    pass(Duration.ofSeconds(1));
    others.getFirst().finish();

    var read = call.admitted.entity().bytes().runWith(Sink.ignore(), STREAMS);

    assertEquals(leaves, read.handle((_, failed) -> failed != null).toCompletableFuture().get());
  }

  @ParameterizedTest
  @CsvSource({"/b/k, 12", "/b?session, 1"})
  void refusedConnectionLeavesTimeToRetryASession(String target, String retryAfter) {
    var full =
        new Connection() {
          @Override
          public void admit(Principal caller) {
            throw new S3Exception(S3Error.SlowDown, "full", Map.of("Retry-After", "12"));
          }

          @Override
          public boolean isClosed() {
            return false;
          }
        };
    var request = on(full, Samples.request("GET", target, Map.of()));
    var refusal =
        assertThrows(S3Exception.class, () -> load.admit(request, Principal.root("111111111111")));
    assertEquals(
        retryAfter, ErrorResponse.of(refusal, false, "/b", "1").headers().get("Retry-After"));
  }

  private record Queued(long queuedNanos) implements Connection {
    @Override
    public void admit(Principal caller) {}

    @Override
    public boolean isClosed() {
      return false;
    }
  }

  @Test
  void waitOfAConnectionCountsForTheRankAndTheDeadlineOfItsRequest() {
    var others = puts("a", LARGE_FLOOR + 1);
    var body = new Entity.Streamed(OptionalLong.of(LARGE), Source.never(), STREAMS);
    var first = putOn(new Queued(Duration.ofSeconds(25).toNanos()), body);
    var second = putOn(new Queued(Duration.ofSeconds(19).toNanos()), body);
    others.getFirst().finish();
    assertTrue(first.started());
    assertFalse(second.response.isDone());

    pass(Duration.ofSeconds(1));

    assertEquals(S3Error.SlowDown, second.refusal().error());
    assertFalse(others.getLast().response.isDone());
  }

  @Test
  void downloadsAndCopiesWaitWithUploadsOnceTheirSizeIsKnown() {
    var uploads = puts("a", LARGE_FLOOR);
    assertTrue(get("b").turn.download(4096).toCompletableFuture().isDone());
    var download = get("b").turn.download(LARGE).toCompletableFuture();
    var copy =
        put("a", "b", 0, Map.of())
            .turn
            .copy(
                LARGE,
                () ->
                    CompletableFuture.completedFuture(
                        new Plaintext.Whole(ByteString.emptyByteString())))
            .toCompletableFuture();
    assertFalse(download.isDone());
    uploads.getFirst().finish();
    assertTrue(download.isDone());
    assertFalse(copy.isDone());
  }

  @Test
  void aDownloadKeepsItsPlaceUntilItsLastByte() throws Exception {
    puts("a", LARGE_FLOOR - 1);
    var download = get("b");
    download.turn.download(LARGE);
    var end = new CompletableFuture<ByteString>();
    var content = new S3Response.Streamed(LARGE, Source.completionStage(end));
    download.result.complete(S3Response.empty(200).with(content));
    ((S3Response.Streamed) download.response.get().content())
        .bytes()
        .runWith(Sink.ignore(), STREAMS);
    var next = get("b").turn.download(LARGE).toCompletableFuture();
    assertFalse(next.isDone());
    end.complete(ByteString.fromString("last"));
    next.get(30, TimeUnit.SECONDS);
  }

  @Test
  void anAccountWithFewRequestsGetsItsHalf() {
    var many = puts("many", 30);
    var few = puts("few", 5);
    many.subList(0, 3).forEach(Call::finish);
    assertEquals(2, started(few));
    assertEquals(3 + 2, started(many));
  }

  @Test
  void aBucketThatHangsDoesNotBlockAnother() {
    var hung = IntStream.range(0, 50).mapToObj(_ -> get("down")).toList();
    assertEquals(32, started(hung));
    assertTrue(get("up").started());
  }

  @Test
  void aFullQueueRefusesWhoeverHasMostInIt() {
    var many = puts("many", LARGE_FLOOR + CONNECTIONS / 2);
    var few = puts("few", 3);
    assertTrue(few.stream().noneMatch(call -> call.response.isDone()));
    assertEquals(2, many.stream().filter(call -> call.response.isDone()).count());
    assertTrue(many.getLast().refusal().getMessage().contains("too many requests are waiting"));
    assertFalse(many.getLast().started());
  }

  @Test
  void aRequestThatWaitsTooLongGetsSlowDownWithRetryAfterAndAdmittedOnesGoOn() {
    var calls = puts("a", LARGE_FLOOR + 1);
    pass(Duration.ofSeconds(19));
    assertFalse(calls.getLast().response.isDone());
    pass(Duration.ofSeconds(1));
    var refusal = calls.getLast().refusal();
    assertEquals(S3Error.SlowDown, refusal.error());
    assertTrue(ErrorResponse.of(refusal, false, "/b/k", "1").headers().containsKey("Retry-After"));
    calls.getFirst().finish();
    assertEquals(200, calls.getFirst().response.join().status());
  }

  @Test
  void aRetryGoesAheadOfFirstAttempts() {
    var calls = puts("a", 10);
    var retry = put("a", "b", LARGE, Map.of("amz-sdk-request", "attempt=2; max=3"));
    calls.getFirst().finish();
    assertTrue(retry.started());
    assertEquals(LARGE_FLOOR, started(calls));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "attempt=1; max=3|0",
        "ttl=20260101T000000Z; attempt=3; max=5|2",
        "attempt=99999999999999999999|9",
        "attempt=|0",
        "attempt=-4|0",
        "other|0"
      })
  void readsTheAttempt(String header, int retries) {
    assertEquals(retries, Applicant.retries(header));
  }

  @Test
  void longTransfersThatMakeProgressDoNotShutOthersOut() {
    var lane =
        new Lane(
            new Lane.Limits("large", 4, 1, 100),
            new Lane.Scheduler(now::get, Runnable::run, ticks::add),
            new OverloadWatch(now::get, () -> cpuLoad));
    var applicant = new Applicant("a", "b", 0, now.get(), Connection.UNCOUNTED);
    IntStream.range(0, 20).forEach(_ -> lane.enter(applicant, 0));
    for (int period = 0; period < 60; period++) {
      // 12 MiB a second, however many share them.
      lane.measured(0, 3);
      pass(Period.SHORTEST);
    }
    assertEquals(12, lane.state().running(), "as many as make a step a second");
  }

  @Test
  void stalledClientsThatKeepTheirPlacesAreNoLoadAndOnlyMemoryLimitsThem() throws Exception {
    load = withHeap(238 << 20);
    var calls = puts("a", 40);
    var reading = new ArrayList<Call>();
    for (int period = 0; period < 6; period++) {
      for (var call : calls) {
        if (call.started() && !reading.contains(call)) {
          reading.add(call);
          call.turn.pace().keepAdmitted();
          pull(call);
        }
      }
      pass(Period.SHORTEST);
    }
    assertEquals(26, started(calls));
    assertTrue(put("another", "b", LARGE, Map.of()).started());
    assertEquals(Optional.of(new Overload(Overload.Cause.MEMORY, 14, 0)), load.overload());
  }

  /** Returns once the body has been asked for its first bytes. */
  private static void pull(Call call) throws Exception {
    var waiting = new CompletableFuture<Void>();
    call.admitted
        .entity()
        .bytes()
        .keepAlive(Duration.ofMillis(1), ByteString::emptyByteString)
        .runWith(Sink.foreach(_ -> waiting.complete(null)), STREAMS);
    waiting.get(30, TimeUnit.SECONDS);
  }

  @Test
  void reportsAnOverloadWithItsCauseUntilItHasEnded() {
    var metrics = new Metrics();
    load.register(metrics);
    var calls = puts("a", 10);
    cpuLoad = 0.2;
    pass(Duration.ofSeconds(1));
    assertEquals(Optional.of(new Overload(Overload.Cause.STORAGE, 6, 0)), load.overload());
    cpuLoad = 1;
    pass(Duration.ofSeconds(2));
    assertEquals(Optional.of(new Overload(Overload.Cause.CPU, 6, 0)), load.overload());
    cpuLoad = 0.2;
    pass(Duration.ofSeconds(17));
    assertEquals(Optional.of(new Overload(Overload.Cause.STORAGE, 0, 6)), load.overload());
    assertTrue(metrics.render().contains("coffer_overloaded{cause=\"storage\"} 1"));
    assertTrue(metrics.render().contains("coffer_overloaded{cause=\"cpu\"} 0"));
    assertTrue(metrics.render().contains("coffer_admission_refused_total{lane=\"large\"} 6"));
    calls.forEach(Call::finish);
    pass(Duration.ofSeconds(5));
    assertEquals(Optional.empty(), load.overload());
    assertTrue(metrics.render().contains("coffer_admission_running{lane=\"large\"} 0"));
  }

  @Test
  void manyThreadsLoseNoPlace() throws Exception {
    var real = new LoadControl(new LoadControl.Resources(2, 1 << 30, 4096), SYSTEM.getDispatcher());
    var served = new AtomicInteger();
    var all =
        IntStream.range(0, 4000)
            .parallel()
            .mapToObj(
                at ->
                    real.handle(
                            Samples.request("GET", "/b" + at % 7 + "/k", Map.of()),
                            "a" + at % 3,
                            (_, turn) ->
                                turn.download(at % 2 == 0 ? 1 : LARGE)
                                    .thenApplyAsync(_ -> S3Response.empty(200)))
                        .thenRun(served::incrementAndGet)
                        .toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(all).get(60, TimeUnit.SECONDS);
    var metrics = new Metrics();
    real.register(metrics);
    assertEquals(4000, served.get());
    assertEquals(
        4,
        metrics
            .render()
            .lines()
            .filter(line -> line.startsWith("coffer_admission_running{"))
            .count());
    assertTrue(
        metrics
            .render()
            .lines()
            .filter(line -> line.startsWith("coffer_admission_running{"))
            .allMatch(line -> line.matches(".* 0(\\.0)?")));
  }

  private List<Call> smallPuts(String account, int count) {
    now.addAndGet(HeapPressure.CHECK_NANOS);
    return IntStream.range(0, count).mapToObj(_ -> put(account, "b", 1, Map.of())).toList();
  }

  @Test
  void fullHeapLeavesEachAccountAFewRequests() {
    heap.live = heap.afterCollection = 0.95;
    var calls = smallPuts("a", HeapPressure.REQUESTS_MAX + 1);
    assertEquals(HeapPressure.REQUESTS_MAX, calls.stream().filter(Call::started).count());
    assertEquals(S3Error.SlowDown, calls.getLast().refusal().error());
    assertEquals(Overload.Cause.MEMORY, load.overload().orElseThrow().cause());
    assertTrue(smallPuts("b", 1).getFirst().started());

    calls.get(0).finish();
    calls.get(1).result.completeExceptionally(new IllegalStateException());
    assertEquals(2, smallPuts("a", 3).stream().filter(Call::started).count());
  }

  @Test
  void heapThatWasFullLongAgoRefusesNobody() {
    heap.afterCollection = 0.95;
    heap.live = 0.3;
    assertTrue(smallPuts("a", 20).stream().allMatch(Call::started));
  }

  @Test
  void heapOfThisProcessIsMeasured() {
    HeapPressure.OF_PROCESS.collect();
    assertTrue(HeapPressure.OF_PROCESS.keepsMoreThan(0));
    assertFalse(HeapPressure.OF_PROCESS.keepsMoreThan(1));
  }
}
