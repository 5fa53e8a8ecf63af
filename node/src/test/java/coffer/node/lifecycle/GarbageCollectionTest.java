package coffer.node.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.blob.BlobStore;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Garbage;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class GarbageCollectionTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:10:00Z");

  private final Set<String> stored = new TreeSet<>(Set.of("old", "young", "lost", "used"));
  private final List<Garbage> garbage =
      new ArrayList<>(
          List.of(
              new Garbage("old", NOW.minusSeconds(600)),
              new Garbage("young", NOW.minusSeconds(599))));
  private Instant now = NOW;
  private long nanos;
  private boolean held;
  private boolean scarce;
  private final GarbageCollection blob =
      new GarbageCollection(
          index(),
          everywhere(),
          local(),
          () -> held,
          Duration.ofMinutes(10),
          () -> now,
          () -> nanos);

  private void pass(Duration time) {
    now = now.plus(time);
    nanos += time.toNanos();
  }

  /** Has led for long, by a clock that never jumped. */
  private void settle() {
    now = NOW.minusSeconds(600);
    assertEquals(0, blob.collect());
    pass(Duration.ofMinutes(10));
  }

  @Test
  void garbageIsKeptForGracePeriod() {
    settle();
    assertEquals(1, blob.collect());
    assertEquals(Set.of("young", "lost", "used"), stored);
    assertEquals(List.of("young"), garbage.stream().map(Garbage::runId).toList());
    assertEquals(0, blob.collect());
  }

  @Test
  void scarceRoomShortensGracePeriod() {
    garbage.add(new Garbage("used", NOW.minusSeconds(59)));
    settle();
    blob.collectIfScarce();
    assertEquals(3, garbage.size());
    scarce = true;
    blob.collectIfScarce();
    assertEquals(Set.of("lost", "used"), stored);
    assertEquals(List.of("used"), garbage.stream().map(Garbage::runId).toList());
  }

  @Test
  void backupHoldsGarbage() {
    settle();
    held = true;
    assertEquals(0, blob.collect());
    held = false;
    assertEquals(1, blob.collect());
  }

  @Test
  void clockJumpDoesNotShortenGracePeriod() {
    settle();
    now = now.plus(Duration.ofDays(8));
    assertEquals(0, blob.collect());
    pass(Duration.ofSeconds(599));
    assertEquals(0, blob.collect());
    pass(Duration.ofSeconds(1));
    assertEquals(2, blob.collect());
  }

  @Test
  void garbageWithFutureTimestampIsCollected() {
    garbage.add(new Garbage("lost", NOW.plus(Duration.ofDays(8))));
    settle();
    assertEquals(2, blob.collect());
    assertEquals(List.of("young"), garbage.stream().map(Garbage::runId).toList());
  }

  private ObjectIndex index() {
    return (ObjectIndex)
        Proxy.newProxyInstance(
            ObjectIndex.class.getClassLoader(),
            new Class<?>[] {ObjectIndex.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "groups" -> List.of("region", "zone/elsewhere");
                  case "leads" -> arguments[0].equals("region");
                  case "garbage" -> CompletableFuture.completedFuture(List.copyOf(garbage));
                  case "collected" -> {
                    var done = (List<?>) arguments[1];
                    garbage.removeIf(one -> done.contains(one.runId()));
                    yield CompletableFuture.completedFuture(null);
                  }
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private BlobStore everywhere() {
    return (BlobStore)
        Proxy.newProxyInstance(
            BlobStore.class.getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "delete" -> deleted((List<?>) arguments[1]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private LocalBlobs local() {
    return (LocalBlobs)
        Proxy.newProxyInstance(
            LocalBlobs.class.getClassLoader(),
            new Class<?>[] {LocalBlobs.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "isRoomScarce" -> scarce;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private CompletableFuture<?> deleted(List<?> blobs) {
    stored.removeAll(blobs);
    return CompletableFuture.completedFuture(null);
  }
}
