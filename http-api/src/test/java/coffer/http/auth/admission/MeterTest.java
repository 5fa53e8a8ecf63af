package coffer.http.auth.admission;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.auth.admission.SlotLease.Wait;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.iam.record.RateLimit;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The memory and the slots that the transfers of an account with a limit of bytes hold. */
final class MeterTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("meter");
  private static final int RATE = 1 << 20;
  private static final int SLICE = RATE / 64;
  private static final ByteString KIB = ByteString.fromArray(new byte[1024]);

  private final Allowance allowance = new Allowance("a", 0);
  private final AtomicLong now = new AtomicLong();

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  private Meter meter(LongSupplier nanoTime) {
    allowance.set(new RateLimit(null, (long) RATE));
    return new Meter(List.of(allowance), nanoTime, IllegalStateException::new);
  }

  private static S3Response response(Source<ByteString, NotUsed> bytes) {
    return S3Response.empty(200).with(new S3Response.Streamed(1L << 30, bytes));
  }

  private static Source<ByteString, NotUsed> body(S3Response response) {
    return ((S3Response.Streamed) response.content()).bytes();
  }

  private static List<ByteString> all(Source<ByteString, NotUsed> bytes) throws Exception {
    return bytes.runWith(Sink.seq(), SYSTEM).toCompletableFuture().get(30, SECONDS);
  }

  @Test
  void stalledDownloadsAllBeginAndReadNothingAhead() throws Exception {
    var meter = meter(System::nanoTime);
    var playing = new CountDownLatch(200);
    var read = new AtomicInteger();
    var object =
        Source.repeat(KIB)
            .map(
                piece -> {
                  read.incrementAndGet();
                  return piece;
                });
    for (int count = 0; count < 200; count++) {
      meter
          .handle(
              AdmissionTest.request("GET"),
              Turn.AT_ONCE::pace,
              _ -> CompletableFuture.completedFuture(response(object)))
          .thenAccept(answer -> body(answer).runWith(stallingAfterOne(playing), SYSTEM));
    }
    assertTrue(playing.await(30, SECONDS));
    assertEquals(200, read.get());
  }

  private static Sink<ByteString, ?> stallingAfterOne(CountDownLatch received) {
    return Sink.foreachAsync(
        1,
        _ -> {
          received.countDown();
          return new CompletableFuture<>();
        });
  }

  @Test
  void stalledUploadsAllBegin() throws Exception {
    var meter = meter(System::nanoTime);
    var begun = new CountDownLatch(30);
    var stalled =
        new Entity.Streamed(
            Source.single(KIB).concat(Source.never()), Materializer.matFromSystem(SYSTEM));
    for (int count = 0; count < 30; count++) {
      meter.handle(
          AdmissionTest.request("PUT").with(OptionalLong.empty(), stalled),
          Turn.AT_ONCE::pace,
          request ->
              request
                  .entity()
                  .bytes()
                  .runForeach(_ -> begun.countDown(), SYSTEM)
                  .thenApply(_ -> S3Response.empty(200)));
    }
    assertTrue(begun.await(30, SECONDS));
  }

  @Test
  void bodyThatWaitsIsChargedAndLeavesItsLargeArray() throws Exception {
    var chunk = new byte[1 << 20];
    new Random(1).nextBytes(chunk);
    var view = ByteString.fromArrayUnsafe(chunk, 7, 4 * SLICE);
    var expected = view.compact();
    var meter = meter(now::get);
    assertEquals(0, meter.takeBytes(RATE));
    var source = Source.from(List.of(ByteString.emptyByteString(), view));
    var slices = all(body(meter.paced(response(source))));
    // A slice that still pointed into the chunk would change with it.
    Arrays.fill(chunk, (byte) 0);
    assertEquals(4, slices.size());
    assertEquals(expected, slices.stream().reduce(ByteString::concat).orElseThrow());
    assertEquals(SECONDS.toNanos(1) / 16, meter.takeBytes(0));
  }

  @Test
  void slotIsHeldOnlyWhileTheRateHoldsTheTransferBack() {
    var slots = new TransferSlots(Duration.ZERO);
    slots.resize(1);
    var overdrafts = new AtomicInteger();
    var lease = new SlotLease(now::get, overdrafts::incrementAndGet);
    assertTrue(take(slots));
    lease.add(slots);
    alternate(lease, 20, 30);
    assertFalse(take(slots));
    alternate(lease, 30, 20);
    assertTrue(take(slots));
    assertEquals(0, overdrafts.get());

    alternate(lease, 1, 30);
    assertEquals(1, overdrafts.get());
    slots.release();
    assertFalse(take(slots));

    alternate(lease, 30, 0);
    lease.end();
    alternate(lease, 0, 30);
    assertEquals(List.of(true, false), List.of(take(slots), take(slots)));
  }

  private static boolean take(TransferSlots slots) {
    return slots.take().toCompletableFuture().join();
  }

  private void alternate(SlotLease lease, long clientMillis, long rateMillis) {
    for (int round = 0; round < 100; round++) {
      lease.waitsFor(Wait.CLIENT);
      now.addAndGet(clientMillis * 1_000_000);
      lease.waitsFor(Wait.RATE);
      now.addAndGet(rateMillis * 1_000_000);
    }
  }
}
