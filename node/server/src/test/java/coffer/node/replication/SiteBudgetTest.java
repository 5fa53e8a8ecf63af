package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class SiteBudgetTest {
  @Test
  void interruptedWaiterLetsNobodyPassTheWorkBeforeIt() {
    var budget = new SiteBudget(0);
    var done = new ArrayList<String>();
    budget.inTurn(
        "key",
        () -> {
          // An interrupt ends only a wait, so each of these fails if and only if it has to wait.
          for (var name : List.of("second", "third")) {
            Thread.currentThread().interrupt();
            assertThrows(RuntimeException.class, () -> budget.inTurn("key", () -> done.add(name)));
          }
          var _ = Thread.interrupted();
          done.add("first");
        });
    budget.inTurn("key", () -> done.add("last"));
    assertEquals(List.of("first", "last"), done);
  }

  @Test
  @Timeout(60)
  void ruleThatHangsWithAllItsStreamsHoldsUpNoOther() throws InterruptedException {
    var budget = new SiteBudget(0);
    var hanging = budget.share();
    var begun = new Semaphore(0);
    var end = new CompletableFuture<String>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int each = 0; each < 256; each++) {
          threads.execute(
              () ->
                  hanging.use(
                      2 << 20,
                      () -> {
                        begun.release();
                        return end.join();
                      }));
        }
        begun.acquire(16);
        assertEquals("sent", budget.share().use(1L << 30, () -> "sent"));
        assertEquals(0, begun.availablePermits(), "streams beyond the limit");
      } finally {
        end.complete("");
      }
    }
    assertEquals(240, begun.availablePermits());
  }
}
