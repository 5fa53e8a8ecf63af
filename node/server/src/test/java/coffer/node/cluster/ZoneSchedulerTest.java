package coffer.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.NoLogging$;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

@Timeout(60)
final class ZoneSchedulerTest {
  private static final int GOSSIP_MILLIS = 10;

  private final ZoneScheduler scheduler =
      new ZoneScheduler(
          ConfigFactory.parseString(
"""
              pekko.cluster.gossip-interval = 10ms
              pekko.scheduler { tick-duration = 10ms, shutdown-timeout = 30s }
""")
              .withFallback(PekkoClassLoader.settings()),
          NoLogging$.MODULE$,
          Thread.ofPlatform().daemon().factory());
  private final AtomicInteger looks = new AtomicInteger();

  @AfterEach
  void stop() {
    scheduler.close();
  }

  private Cancellable schedule(int millis, Runnable task) {
    return scheduler.scheduleOnce(
        FiniteDuration.create(millis, TimeUnit.MILLISECONDS),
        task,
        ExecutionContext.fromExecutor(Runnable::run));
  }

  /** Returns how often the scheduler has asked whether the cluster is settled. */
  private int looksBefore(int millis, int settledLooks) {
    scheduler.restWhile(() -> looks.incrementAndGet() <= settledLooks);
    var ran = new CompletableFuture<Integer>();
    schedule(millis, () -> ran.complete(looks.get()));
    return ran.join();
  }

  @Test
  void gossipRestsForSomeIntervalsWhileTheClusterIsSettled() {
    assertEquals(ZoneScheduler.RESTING_TURNS, looksBefore(GOSSIP_MILLIS, Integer.MAX_VALUE));
  }

  @Test
  void changeEndsTheRestWithinAnInterval() {
    assertEquals(3, looksBefore(GOSSIP_MILLIS, 2));
  }

  @Test
  void otherTimersNeverRest() {
    assertEquals(0, looksBefore(2 * GOSSIP_MILLIS, Integer.MAX_VALUE));
  }

  @Test
  void cancelledTaskDoesNotRun() {
    var cancelled = new CompletableFuture<Void>();
    var test = Thread.currentThread();
    // The scheduler's thread waits in its first look, so that the task cannot run too early.
    scheduler.restWhile(
        () -> Thread.currentThread().equals(test) || cancelled.thenApply(_ -> true).join());
    var ran = new CompletableFuture<Void>();
    var timer = schedule(GOSSIP_MILLIS, () -> ran.complete(null));
    assertTrue(timer.cancel());
    cancelled.complete(null);
    assertTrue(timer.isCancelled());
    looksBefore(GOSSIP_MILLIS, Integer.MAX_VALUE);
    assertFalse(ran.isDone());
  }
}
