package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests of the memory limit for stalled uploads and downloads. */
final class StreamBufferBudgetTest {
  private final StreamBufferBudget memory = new StreamBufferBudget(100, Duration.ofMinutes(1));

  private static boolean isGranted(CompletionStage<Void> stage) {
    return stage.toCompletableFuture().isDone()
        && !stage.toCompletableFuture().isCompletedExceptionally();
  }

  @Test
  void remainingMemoryCanBeReserved() {
    assertTrue(isGranted(memory.reserve(60)));
    assertTrue(memory.reserveNow(40));
    assertFalse(memory.reserveNow(1));
    assertEquals(0, memory.left());
  }

  @Test
  void waitsInOrderForMemory() {
    memory.reserve(60);
    var large = memory.reserve(90);
    var small = memory.reserve(5);
    assertFalse(isGranted(large));
    assertFalse(isGranted(small));
    assertFalse(memory.reserveNow(5), "somebody waits");
    assertEquals(40, memory.left());
    memory.release(60);
    assertTrue(isGranted(large));
    assertTrue(isGranted(small));
    assertEquals(5, memory.left());
  }

  @Test
  void longWaitFailsWithSlowDown() {
    var impatient = new StreamBufferBudget(100, Duration.ofMillis(20));
    impatient.reserve(60);
    assertEquals(Failure.BUSY, refused(impatient.reserve(90)).failure());
    assertEquals(40, impatient.left());
  }

  @Test
  void fullQueueFailsWithSlowDown() {
    memory.reserve(100);
    for (int waiting = 0; waiting < 1024; waiting++) {
      assertFalse(memory.reserve(1).toCompletableFuture().isDone());
    }
    assertEquals(Failure.BUSY, refused(memory.reserve(1)).failure());
    assertFalse(memory.reserveInProgress(1).toCompletableFuture().isDone());
  }

  private static StoreException refused(CompletionStage<Void> stage) {
    CompletableFuture<Void> future = stage.toCompletableFuture();
    var failed = assertThrows(CompletionException.class, future::join);
    return assertInstanceOf(StoreException.class, failed.getCause());
  }
}
