package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.IndexRows;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The worker comes back for new work. */
final class RowWorkerTest {
  @Test
  void newWorkEndsThePauseAfterAFailureAndStartsAFinishedScan(@TempDir Path folder)
      throws InterruptedException {
    var steps = new AtomicInteger();
    var outcomes = new Semaphore(0);
    try (var rows = new IndexRows(folder);
        var worker =
            new RowWorker(
                new Workers(),
                "test",
                List.of(rows),
                group -> {
                  if (steps.incrementAndGet() == 1) {
                    outcomes.release();
                    throw new IllegalStateException("the rows are damaged");
                  }
                  return false;
                },
                outcomes::release,
                () -> true)) {
      for (int pass = 1; pass <= 3; pass++) {
        assertTrue(outcomes.tryAcquire(30, TimeUnit.SECONDS));
        assertEquals(pass, steps.get());
        worker.repeat();
      }
    }
  }
}
