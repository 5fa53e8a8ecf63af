package coffer.node.object.hold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ReadHoldsTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("holds");
  private static final List<String> GARBAGE = List.of("a", "b", "c");

  private final AtomicLong nanos = new AtomicLong();
  private final ReadHolds holds = new ReadHolds(nanos::get);
  private final List<StoreException> expiries = new ArrayList<>();

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @Test
  void blobIsHeldUntilItsLastReadEnds() {
    var first = holds.hold(List.of("a", "b"), expiries::add);
    var second = holds.hold(List.of("b"), expiries::add);
    assertEquals(0, holds.spared());
    assertEquals(Set.of("a", "b"), holds.spare(GARBAGE));
    assertEquals(2, holds.spared());
    first.close();
    first.close();
    assertEquals(Set.of("b"), holds.spare(GARBAGE));
    second.close();
    assertEquals(Set.of(), holds.spare(GARBAGE));
  }

  @Test
  void limitCountsFromTheFirstAttemptToDelete() {
    holds.hold(List.of("a"), expiries::add);
    reviewAfter(Duration.ofDays(7));
    holds.spare(GARBAGE);
    reviewAfter(ReadHolds.LIMIT.minusSeconds(1));
    holds.spare(GARBAGE);
    assertEquals(List.of(), expiries);
    reviewAfter(Duration.ofSeconds(1));
    assertEquals(1, expiries.size());
  }

  @Test
  void everyEndOfAStreamReleasesItsBlobs() throws InterruptedException {
    var completing = holds.open(List.of("a")).during(Source.single(1));
    var cancelled = holds.open(List.of("b")).during(Source.repeat(1)).take(3);
    var failing =
        holds.open(List.of("c")).during(Source.<Integer>failed(new IllegalStateException()));
    assertEquals(Set.copyOf(GARBAGE), holds.spare(GARBAGE));
    List.of(completing, cancelled, failing).forEach(source -> source.run(SYSTEM));
    while (holds.spared() > 0) {
      Thread.sleep(5);
    }
    assertEquals(Set.of(), holds.spare(GARBAGE));
  }

  @Test
  void pausedStreamFailsAtTheLimitBeforeItsBlobIsReleased() throws Exception {
    var running = new CompletableFuture<Integer>();
    var ended =
        holds
            .open(List.of("a"))
            .during(Source.repeat(1))
            .map(running::complete)
            .mapAsync(1, _ -> new CompletableFuture<Integer>())
            .run(SYSTEM);
    running.get();
    holds.spare(GARBAGE);
    reviewAfter(ReadHolds.LIMIT);
    assertTrue(failureOf(ended).contains("replaced or deleted more than 24 hours ago"));
    assertEquals(Set.of("a"), holds.spare(GARBAGE));
    reviewAfter(ReadHolds.REVIEW_INTERVAL);
    assertEquals(Set.of(), holds.spare(GARBAGE));
  }

  @Test
  void sourceThatIsNotRunLosesItsHoldAndReadsNothing() {
    var read = new CompletableFuture<Integer>();
    var source = holds.open(List.of("a")).during(Source.repeat(1).map(read::complete));
    reviewAfter(ReadHolds.START_MAX);
    reviewAfter(ReadHolds.REVIEW_INTERVAL);
    assertEquals(Set.of(), holds.spare(GARBAGE));
    assertTrue(failureOf(source.runWith(Sink.head(), SYSTEM)).contains("did not start in time"));
    assertFalse(read.isDone());
  }

  private void reviewAfter(Duration time) {
    nanos.addAndGet(time.toNanos());
    holds.review();
  }

  private static String failureOf(CompletionStage<?> stream) {
    var failed = assertThrows(ExecutionException.class, stream.toCompletableFuture()::get);
    return assertInstanceOf(StoreException.class, failed.getCause()).toString();
  }
}
