package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Garbage;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.DueGarbage;
import coffer.node.storage.disk.LocalBlobs;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class GarbageCollectionTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:10:00Z");

  /** The name of the group that this node leads does not tell its scope. */
  private static final GroupDirectory DIRECTORY =
      new GroupDirectory(
          List.of(new GroupDirectory.Group("objects", new Scope.Region(), Set.of())));

  private final Set<String> stored = new TreeSet<>(Set.of("old", "young", "lost", "used"));
  private final List<Garbage> garbage =
      new ArrayList<>(
          List.of(
              new Garbage("old", NOW.minusSeconds(600)),
              new Garbage("young", NOW.minusSeconds(599))));
  private final List<Instant> tombstones = new ArrayList<>();
  private long tombstonesPassed;
  private Instant now = NOW;
  private Optional<Instant> trustedTime = Optional.empty();
  private long nanos;
  private boolean held;
  private boolean scarce;
  private final Set<String> reading = new TreeSet<>();
  private boolean nodeIsSilent;
  private int asked;
  private Function<DueGarbage, CompletableFuture<Boolean>> nodes =
      _ -> CompletableFuture.completedFuture(true);
  private final GarbageCollection blob =
      new GarbageCollection(
          index(),
          () -> DIRECTORY,
          everywhere(),
          local(),
          () -> held,
          this::inUse,
          Duration.ofMinutes(10),
          false,
          () -> now,
          () -> trustedTime,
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
  void standaloneNodeNeedNotRunForAWholeLongGracePeriod() {
    garbage.add(new Garbage("lost", NOW.minus(Duration.ofDays(3))));
    var restarted =
        new GarbageCollection(
            index(),
            () -> DIRECTORY,
            everywhere(),
            local(),
            () -> held,
            this::inUse,
            Duration.ofDays(2),
            true,
            () -> now,
            Optional::empty,
            () -> nanos);
    assertEquals(0, restarted.collect());

    pass(Duration.ofMinutes(10));
    assertEquals(1, restarted.collect());

    now = now.plus(Duration.ofDays(8));
    assertEquals(0, restarted.collect());
    pass(Duration.ofHours(1));
    assertEquals(0, restarted.collect());
  }

  @Test
  void newLeaderCollectsWhatIsDueByEveryClock() {
    garbage.add(new Garbage("lost", NOW.plus(Duration.ofDays(8))));
    pass(Duration.ofMinutes(30));
    garbage.add(new Garbage("used", now));
    trustedTime = Optional.of(now);
    assertEquals(1, blob.collect());
    assertEquals(Set.of("young", "lost", "used"), stored);
  }

  @Test
  void nodeThatHasJustStartedCollectsNothing() {
    trustedTime = Optional.of(NOW.plus(Duration.ofDays(1)));
    assertEquals(0, blob.collect());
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

  @Test
  void batchesDoNotPassOverWhatEarlierOnesDeleted() {
    for (int i = 0; i < 10_000; i++) {
      garbage.add(new Garbage("blob" + i, NOW.minusSeconds(700).minusMillis(i)));
    }
    settle();
    assertEquals(10_001, blob.collect());
    // The last one of each batch; from the start of the queue they would be 105,000.
    assertEquals(20, tombstonesPassed);
  }

  @Test
  void garbageThatIsDatedBeforeCollectedOneIsFoundWithinAnHour() {
    settle();
    assertEquals(1, blob.collect());
    garbage.add(new Garbage("lost", NOW.minus(Duration.ofDays(1))));
    pass(Duration.ofHours(1));
    assertEquals(2, blob.collect());
  }

  @Test
  void futureTimestampDoesNotHideLaterGarbage() {
    garbage.add(new Garbage("lost", NOW.plus(Duration.ofDays(8))));
    settle();
    blob.collect();
    pass(Duration.ofSeconds(1));
    assertEquals(1, blob.collect());
  }

  @Test
  void blobInUseIsSparedUntilItsReadEnds() {
    reading.add("old");
    settle();
    pass(Duration.ofSeconds(1));
    assertEquals(1, blob.collect());
    assertEquals(Set.of("old", "lost", "used"), stored);
    assertEquals(List.of("old"), garbage.stream().map(Garbage::runId).toList());
    reading.clear();
    assertEquals(1, blob.collect());
    assertEquals(Set.of("lost", "used"), stored);
  }

  @Test
  void manyPartsInUseDoNotHideOtherGarbage() {
    for (var date : List.of(NOW.minusSeconds(800), NOW.minusSeconds(700))) {
      for (int i = 0; i < 1200; i++) {
        garbage.add(new Garbage(date + "part" + i, date));
        reading.add(date + "part" + i);
      }
      garbage.add(new Garbage(date + "unread", date));
    }
    settle();
    assertEquals(3, blob.collect());
    assertEquals(2403, asked, "a pass asks for each blob once");
    reading.clear();
    assertEquals(2400, blob.collect());
  }

  @Test
  void slowNodeHoldsUpOnlyTheRowsOfItsBatches() {
    int batches = PendingBatches.BATCHES_MAX + 1;
    for (int i = 1; i < 500 * batches; i++) {
      garbage.add(new Garbage("blob" + i, NOW.minusSeconds(700).minusMillis(i / 1200)));
    }
    int rows = garbage.size();
    var slowNode = new CompletableFuture<Boolean>();
    var sent = new ArrayList<String>();
    nodes =
        due -> {
          assertEquals(rows, garbage.size());
          sent.addAll(due.blobIds());
          if (sent.size() == 500 * batches) {
            slowNode.complete(true);
          }
          return slowNode;
        };
    settle();
    assertEquals(500 * batches, blob.collect());
    assertEquals(List.of("young"), garbage.stream().map(Garbage::runId).toList());
  }

  @Test
  void batchThatAHoldHasStoppedIsRepeated() {
    garbage.add(new Garbage("lost", NOW.minusSeconds(700)));
    settle();
    nodes =
        due -> {
          held = true;
          return CompletableFuture.completedFuture(due.stillDue().getAsBoolean());
        };
    assertEquals(0, blob.collect());
    held = false;
    nodes = due -> CompletableFuture.completedFuture(due.stillDue().getAsBoolean());
    assertEquals(2, blob.collect());
  }

  @Test
  void afterALeakAllNodesAreTold() {
    settle();
    nodes = _ -> CompletableFuture.failedFuture(new AssertionError("only some nodes are told"));
    assertEquals(2, blob.collectUrgently());
    assertEquals(Set.of("lost", "used"), stored);
  }

  @Test
  void nothingIsDeletedWhileReadsAreUnknown() {
    settle();
    nodeIsSilent = true;
    assertEquals(0, blob.collect());
    nodeIsSilent = false;
    assertEquals(1, blob.collect());
  }

  private Optional<Set<String>> inUse(List<String> ids, Duration patience) {
    assertEquals(Duration.ofMinutes(scarce ? 1 : 5), patience);
    asked += ids.size();
    return nodeIsSilent ? Optional.empty() : Optional.of(reading);
  }

  private ObjectIndex index() {
    return (ObjectIndex)
        Proxy.newProxyInstance(
            ObjectIndex.class.getClassLoader(),
            new Class<?>[] {ObjectIndex.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "groups" -> List.of("objects", "zone/elsewhere");
                  case "leads" -> arguments[0].equals("objects");
                  case "garbage" -> listed((Instant) arguments[1], (int) arguments[2]);
                  case "collected" -> {
                    var done = Set.copyOf((List<?>) arguments[1]);
                    garbage.stream()
                        .filter(one -> done.contains(one.runId()))
                        .forEach(one -> tombstones.add(one.since()));
                    garbage.removeIf(one -> done.contains(one.runId()));
                    yield CompletableFuture.completedFuture(null);
                  }
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private CompletableFuture<List<Garbage>> listed(Instant from, int limit) {
    tombstonesPassed += tombstones.stream().filter(date -> !date.isBefore(from)).count();
    return CompletableFuture.completedFuture(
        garbage.stream()
            .filter(one -> !one.since().isBefore(from))
            .sorted(Comparator.comparing(Garbage::since))
            .limit(limit)
            .toList());
  }

  private BlobStore everywhere() {
    return (BlobStore)
        Proxy.newProxyInstance(
            BlobStore.class.getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "delete" -> deleted((List<?>) arguments[1]);
                  case "collect" -> {
                    var due = (DueGarbage) arguments[0];
                    yield deleted(due.blobIds()).thenCompose(_ -> nodes.apply(due));
                  }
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
