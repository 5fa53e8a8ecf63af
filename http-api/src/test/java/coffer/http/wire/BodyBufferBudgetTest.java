package coffer.http.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.BodyBufferBudget.Sender;
import coffer.stage.StageFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class BodyBufferBudgetTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration NONE = Duration.ZERO;
  private static final CompletionStage<Boolean> USED = CompletableFuture.completedStage(true);

  private static ActorSystem system;
  private static Materializer materializer;

  @BeforeAll
  static void start() {
    system = ActorSystem.create("body-memory-test");
    materializer = SystemMaterializer.get(system).materializer();
  }

  @AfterAll
  static void stop() throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  private static boolean done(CompletionStage<?> stage) {
    return stage.toCompletableFuture().isDone();
  }

  private static S3Error refused(CompletionStage<?> stage) {
    var future = stage.toCompletableFuture().orTimeout(10, TimeUnit.SECONDS);
    var failure = assertThrows(CompletionException.class, future::join);
    return ((S3Exception) StageFailure.cause(failure)).error();
  }

  @Test
  void waitsInOrderWhenExhausted() {
    var memory = new BodyBufferBudget(100, LONG);
    assertTrue(done(memory.reserve(80, Sender.VERIFIED)));
    var large = memory.reserve(60, Sender.VERIFIED);
    var small = memory.reserve(10, Sender.VERIFIED);
    assertFalse(done(large));
    assertFalse(done(small));
    memory.release(80);
    assertTrue(done(large));
    assertTrue(done(small));
    assertEquals(30, memory.left());
  }

  @Test
  void longWaitFailsWithSlowDown() {
    var memory = new BodyBufferBudget(100, NONE);
    memory.reserve(80, Sender.VERIFIED);
    assertEquals(S3Error.SlowDown, refused(memory.reserve(60, Sender.VERIFIED)));
    memory.release(80);
    assertEquals(100, memory.left());
  }

  @Test
  void unverifiedSendersUseAtMostHalf() {
    var memory = new BodyBufferBudget(100, LONG);
    assertTrue(done(memory.reserve(50, Sender.UNVERIFIED)));
    var stranger = memory.reserve(1, Sender.UNVERIFIED);
    assertFalse(done(stranger));
    assertTrue(done(memory.reserve(50, Sender.VERIFIED)));
    memory.release(50);
    assertFalse(done(stranger));
    memory.release(50);
    assertTrue(done(stranger));
  }

  @Test
  void bodyReservesItsLengthWhileRead() {
    var memory = new BodyBufferBudget(100, LONG);
    var last = new CompletableFuture<ByteString>();
    var pieces = Source.single(ByteString.fromString("body ")).concat(Source.completionStage(last));
    var body = new Entity.Streamed(OptionalLong.of(8), pieces, materializer);
    var leftWhenRead = new ArrayList<Long>();
    var read =
        body.collect(10, Sender.VERIFIED, USED, memory, LONG)
            .thenApply(
                bytes -> {
                  leftWhenRead.add(memory.left());
                  return ByteString.fromArray(bytes).utf8String();
                })
            .toCompletableFuture();
    assertEquals(92, memory.left());
    last.complete(ByteString.fromString("end"));
    assertEquals("body end", read.orTimeout(10, TimeUnit.SECONDS).join());
    assertEquals(92, leftWhenRead.getFirst());
    assertGivenBack(memory);
  }

  @Test
  void memoryIsReleasedHoweverBodyEnds() {
    var memory = new BodyBufferBudget(100, LONG);
    var broken =
        new Entity.Streamed(Source.failed(new S3Exception(S3Error.IncompleteBody)), materializer);
    assertEquals(
        S3Error.IncompleteBody, refused(broken.collect(10, Sender.VERIFIED, USED, memory, LONG)));
    var longer = new Entity.Streamed(Source.single(ByteString.fromString("longer")), materializer);
    assertEquals(
        S3Error.MaxMessageLengthExceeded,
        refused(longer.collect(5, Sender.VERIFIED, USED, memory, LONG)));
    var stalled = new Entity.Streamed(OptionalLong.of(10), Source.maybe(), materializer);
    assertEquals(
        S3Error.RequestTimeout,
        refused(stalled.collect(10, Sender.VERIFIED, USED, memory, Duration.ofMillis(10))));
    assertGivenBack(memory);
  }

  @Test
  void oversizedBodiesDelayOnlyEachOther() {
    var memory = new BodyBufferBudget(4 << 20, LONG);
    assertTrue(done(memory.reserve(BodyBufferBudget.BODY_BYTES_MAX, Sender.VERIFIED)));
    var next = memory.reserve(3 << 20, Sender.VERIFIED);
    assertFalse(done(next));
    assertTrue(done(memory.reserve(2 << 20, Sender.UNVERIFIED)));
    memory.release(BodyBufferBudget.BODY_BYTES_MAX);
    assertTrue(done(next));
    assertEquals(2 << 20, memory.left());
  }

  @Test
  void memoryStaysReservedWhileTheBodyIsUsed() {
    var memory = new BodyBufferBudget(100, LONG);
    var used = new CompletableFuture<Boolean>();
    var body = new Entity.Streamed(Source.single(ByteString.fromString("body")), materializer);
    body.collect(10, Sender.VERIFIED, used, memory, LONG)
        .toCompletableFuture()
        .orTimeout(10, TimeUnit.SECONDS)
        .join();
    assertEquals(90, memory.left());
    used.complete(true);
    assertGivenBack(memory);
  }

  @Test
  void longBodyIsNotParsedOnThreadOfRequests() {
    var piece = new CompletableFuture<ByteString>();
    var thread =
        new Entity.Streamed(Source.completionStage(piece), materializer)
            .collect(1 << 20)
            .thenApply(bytes -> Thread.currentThread().getName())
            .toCompletableFuture();
    piece.complete(ByteString.fromArray(new byte[100_000]));
    assertTrue(thread.orTimeout(10, TimeUnit.SECONDS).join().startsWith("coffer-document-"));
  }

  /** Waits for the release, which may follow the completion of the read. */
  private static void assertGivenBack(BodyBufferBudget memory) {
    memory
        .reserve(100, Sender.VERIFIED)
        .toCompletableFuture()
        .orTimeout(10, TimeUnit.SECONDS)
        .join();
  }
}
