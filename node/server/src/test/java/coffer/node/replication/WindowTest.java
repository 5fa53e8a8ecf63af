package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** The order of work. */
final class WindowTest {
  private final List<String> done = new CopyOnWriteArrayList<>();

  @Test
  void keyThatWaitsHoldsUpOnlyItself() {
    var gate = new CompletableFuture<Void>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var window = new Window(threads);
      var first = window.add("a", gate::join);
      var second = window.add("a", () -> done.add("a"));
      window.add("b", () -> done.add("b")).join();
      gate.complete(null);
      CompletableFuture.allOf(first, second).join();
    }
    assertEquals(List.of("b", "a"), done);
  }

  @Test
  void nothingOvertakesWorkThatHasFailed() {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var window = new Window(threads);
      var first =
          window.add(
              "a",
              () -> {
                throw new CancellationException();
              });
      assertTrue(first.handle((none, failure) -> failure != null).join());
      assertTrue(window.add("a", () -> done.add("a")).isCompletedExceptionally());
    }
    assertEquals(List.of(), done);
  }
}
