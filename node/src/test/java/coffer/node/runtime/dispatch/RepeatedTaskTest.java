package coffer.node.runtime.dispatch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RepeatedTaskTest {

  @Test
  void isRepeatedAfterFailure() throws InterruptedException {
    var runs = new CountDownLatch(2);
    var task =
        new RepeatedTask(
            "test",
            () -> {
              runs.countDown();
              throw new IllegalStateException("simulated");
            });
    try (var thread = Executors.newSingleThreadScheduledExecutor()) {
      thread.scheduleWithFixedDelay(task, 0, 1, TimeUnit.MILLISECONDS);
      assertTrue(runs.await(10, TimeUnit.SECONDS));
      thread.shutdownNow();
    }
  }
}
