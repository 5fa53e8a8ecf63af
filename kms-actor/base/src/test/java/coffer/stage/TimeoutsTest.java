package coffer.stage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TimeoutsTest {
  /** Close to the maximum of a long, where sums overflow. */
  private long now = Long.MAX_VALUE - 5;

  private final ArrayDeque<Runnable> ticks = new ArrayDeque<>();
  private final List<Long> delays = new ArrayList<>();
  private final Timeouts deadlines =
      new Timeouts(
          () -> now,
          1,
          (nanos, tick) -> {
            delays.add(nanos);
            ticks.add(tick);
          });

  private void tickAfter(long nanos) {
    now += nanos;
    ticks.remove().run();
  }

  @Test
  void failsOnlyExpiredFutures() {
    var late = new CompletableFuture<String>();
    var later = new CompletableFuture<String>();
    var ended = new CompletableFuture<String>();
    assertSame(late, deadlines.limit(late, 10));
    deadlines.limit(later, 30);
    deadlines.limit(ended, 10);
    assertEquals(1, ticks.size());
    tickAfter(9);
    assertFalse(late.isDone());
    ended.complete("in time");
    tickAfter(1);
    assertInstanceOf(TimeoutException.class, late.exceptionNow());
    assertEquals("in time", ended.join());
    assertFalse(later.isDone());
    tickAfter(20);
    assertInstanceOf(TimeoutException.class, later.exceptionNow());
  }

  @Test
  void failingActionDoesNotAffectOthers() {
    deadlines.unless(
        new CompletableFuture<>(),
        10,
        () -> {
          throw new IllegalStateException();
        });
    var other = deadlines.limit(new CompletableFuture<Integer>(), 10);
    tickAfter(10);
    assertInstanceOf(TimeoutException.class, other.exceptionNow());
    assertTrue(ticks.isEmpty());
  }

  @Test
  void ticksOnlyWithPendingFutures() {
    deadlines.limit(CompletableFuture.completedFuture(1), 10);
    assertTrue(ticks.isEmpty());
    var first = deadlines.limit(new CompletableFuture<Integer>(), 10);
    first.complete(1);
    tickAfter(1);
    assertTrue(ticks.isEmpty());
    var second = deadlines.limit(new CompletableFuture<Integer>(), 10);
    tickAfter(10);
    assertTrue(second.isCompletedExceptionally());
    assertTrue(ticks.isEmpty());
  }

  @Test
  void fewFuturesAreCheckedOnlyWhenOneIsDue() {
    var slow = deadlines.limit(new CompletableFuture<Void>(), 1000);
    deadlines.limit(new CompletableFuture<Void>(), 2000).complete(null);
    var urgent = deadlines.limit(new CompletableFuture<Void>(), 10);
    assertEquals(List.of(1000L, 10L), delays);
    now += 10;
    ticks.removeLast().run();
    assertTrue(urgent.isCompletedExceptionally());
    assertEquals(List.of(1000L, 10L, 990L), delays);
    now += 990;
    ticks.removeLast().run();
    assertTrue(slow.isCompletedExceptionally());
    tickAfter(0);
    assertEquals(3, delays.size(), "the replaced tick does nothing");
  }

  @Test
  void manyFuturesAreClearedAtEveryTick() {
    for (int count = 0; count <= Timeouts.FEW; count++) {
      deadlines.limit(new CompletableFuture<Void>(), Long.MAX_VALUE).complete(null);
    }
    tickAfter(Timeouts.REST_NANOS);
    assertEquals(List.of(Timeouts.REST_NANOS, 1L), delays);
  }

  @Test
  void expiryActionMayAddTimeout() {
    var ends = new ArrayList<String>();
    var second = new CompletableFuture<Void>();
    deadlines.unless(
        new CompletableFuture<>(),
        10,
        () -> {
          ends.add("first");
          deadlines.unless(second, 10, () -> ends.add("second"));
        });
    tickAfter(10);
    assertEquals(List.of("first"), ends);
    tickAfter(10);
    assertEquals(List.of("first", "second"), ends);
    assertTrue(ticks.isEmpty());
  }

  @Test
  void completedValueIsReleasedBeforeTick() {
    var answer = new CompletableFuture<byte[]>();
    deadlines.limit(answer, 10);
    var value = new byte[16];
    answer.complete(value);
    var held = new WeakReference<>(value);
    value = null;
    answer = null;
    long giveUp = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    while (held.get() != null && System.nanoTime() < giveUp) {
      System.gc();
    }
    assertNull(held.get());
    assertEquals(1, ticks.size());
  }

  @Test
  void sharedInstancesTick() {
    var never = new CompletableFuture<Void>();
    Timeouts.SHARED.limit(never, TimeUnit.MILLISECONDS.toNanos(20));
    var failure = assertThrows(ExecutionException.class, () -> never.get(10, TimeUnit.SECONDS));
    assertInstanceOf(TimeoutException.class, failure.getCause());
  }
}
