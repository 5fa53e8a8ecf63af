package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class HousekeepingTest {
  private static final Duration OFTEN = Duration.ofMillis(1);

  @Test
  void endlessTaskHoldsUpNoOtherAndIsNotStartedTwice() throws InterruptedException {
    var end = new CompletableFuture<Boolean>();
    var started = new AtomicInteger();
    var others = new CountDownLatch(10);
    try (var tasks = new Housekeeping()) {
      tasks.every(
          OFTEN,
          "endless",
          () -> {
            started.incrementAndGet();
            end.join();
          });
      tasks.every(
          OFTEN,
          "brief",
          () -> {
            if (started.get() > 0) {
              others.countDown();
            }
          });
      assertTrue(others.await(30, TimeUnit.SECONDS));
      assertEquals(1, started.get());
      end.complete(true);
    }
  }

  @Test
  void taskIsRepeatedAfterAnError() throws InterruptedException {
    var runs = new CountDownLatch(2);
    try (var tasks = new Housekeeping()) {
      tasks.every(
          OFTEN,
          "failing",
          () -> {
            runs.countDown();
            if (runs.getCount() > 0) {
              throw new StackOverflowError("of a test");
            }
          });
      assertTrue(runs.await(30, TimeUnit.SECONDS));
    }
  }
}
