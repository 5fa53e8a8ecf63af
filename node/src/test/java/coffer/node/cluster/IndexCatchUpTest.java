package coffer.node.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.worker.Workers;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class IndexCatchUpTest {
  private final BlockingQueue<CompletableFuture<Void>> asked = new LinkedBlockingQueue<>();
  private final Workers workers = new Workers();
  private final IndexCatchUp catchUp =
      new IndexCatchUp(
          () -> {
            var barrier = new CompletableFuture<Void>();
            asked.add(barrier);
            return barrier;
          },
          workers);

  @AfterEach
  void stop() {
    workers.close();
  }

  @Test
  @Timeout(30)
  void waitsUntilRowsAreCurrent() throws InterruptedException {
    catchUp.start();
    asked.take().completeExceptionally(new IllegalStateException("no leader"));
    assertFalse(catchUp.done());

    var waiting = catchUp.within(Duration.ofDays(1)).toCompletableFuture();
    assertFalse(waiting.isDone());
    asked.take().complete(null);
    waiting.join();
    assertTrue(catchUp.done());
    while (!workers.status().isEmpty()) {
      Thread.sleep(1);
    }
    assertTrue(asked.isEmpty(), "and no longer");
  }

  @Test
  void continuesWithoutRowsAfterTimeout() {
    catchUp.start();
    catchUp.within(Duration.ofMillis(1)).toCompletableFuture().join();

    assertFalse(catchUp.done());
  }
}
