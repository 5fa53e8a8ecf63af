package coffer.kms.ring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class OptimisticWritesTest {
  private static final Duration LATE = OptimisticWrites.RETRY_WINDOW.plusMillis(1);

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final AtomicLong nanos = new AtomicLong();
  private final OptimisticWrites writes =
      new OptimisticWrites(
          ring::write, 3, nanos::get, why -> new IllegalStateException(why.name()));

  private List<Write> set(String state) {
    long version = ring.read("key").map(Row::version).orElse(0L);
    return List.of(new Write("key", version, state.getBytes(UTF_8)));
  }

  private String state() {
    return new String(ring.read("key").orElseThrow().value(), UTF_8);
  }

  private void overtakeAfter(Duration delay) {
    ring.beforeNextWrite(
        () -> {
          nanos.addAndGet(delay.toNanos());
          ring.write(set("disabled")).toCompletableFuture().join();
        });
  }

  private void run(Supplier<List<Write>> decide) {
    writes.run(decide, decided -> decided).toCompletableFuture().join();
  }

  private String refusal(Supplier<List<Write>> decide) {
    return assertThrows(CompletionException.class, () -> run(decide)).getCause().getMessage();
  }

  @Test
  void recentChangeIsRepeatedAfterAConflict() {
    overtakeAfter(OptimisticWrites.RETRY_WINDOW);

    run(() -> set("enabled"));

    assertEquals("enabled", state());
  }

  @Test
  void delayedChangeDoesNotUndoALaterOne() {
    overtakeAfter(LATE);

    assertEquals("TOO_LATE", refusal(() -> set("enabled")));
    assertEquals("disabled", state());
  }

  @Test
  void delayedCreationAcceptsTheRowOfAnother() {
    overtakeAfter(LATE);

    run(() -> ring.read("key").isPresent() ? List.of() : set("enabled"));

    assertEquals("disabled", state());
  }

  @Test
  void attemptsAreLimited() {
    assertEquals("TOO_MANY_CONFLICTS", refusal(() -> List.of(new Write("key", 7, null))));
  }
}
