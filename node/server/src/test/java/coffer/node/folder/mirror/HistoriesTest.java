package coffer.node.folder.mirror;

import static coffer.node.folder.mirror.MirroredStore.await;
import static coffer.node.folder.mirror.MirroredStore.copy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class HistoriesTest extends MirrorsFixture {
  private final List<String> told = new ArrayList<>();

  /**
   * Leaves the data folder as it was before the last write of the same run, and the mirror away.
   */
  private void rollBack() throws IOException {
    try (var store = MirroredStore.create(root(), 2)) {
      store.put("a");
      copy(drive(0), temporary.resolve("snapshot"));
      saveHost();
      store.put("newer");
      // As after a crash, the mirror's roster knows nothing of that write.
      copy(drive(1).resolve("roster"), temporary.resolve("roster"));
    }
    copy(temporary.resolve("roster"), drive(1).resolve("roster"));
    copy(temporary.resolve("snapshot"), drive(0));
    putHostBack();
    unmount(1);
  }

  @Test
  void snapshotThatHasRunAloneDoesNotOverwriteTheNewerMirror() throws IOException {
    rollBack();
    try (var store = open(2)) {
      store.put("x");
      store.put("y");
    }
    mount(1);

    assertTrue(refusal(2).contains("coffer history"));
    assertTrue(Histories.show(settings(2), told::add));
    assertEquals(
        List.of("2", "1"),
        told.stream()
            .filter(line -> line.contains("parted"))
            .map(line -> line.replaceAll("\\D", ""))
            .toList());
    assertThrows(
        StartException.class, () -> Histories.keep(settings(2), drive(7), told::add, () -> {}));
    Histories.keep(settings(2), drive(1), told::add, () -> {});

    assertFalse(Histories.show(settings(2), told::add));
    assertThrows(
        StartException.class, () -> Histories.keep(settings(2), drive(0), told::add, () -> {}));
    try (var store = open(2)) {
      assertTrue(store.has("newer"));
      assertFalse(store.has("x"));
      assertEquals(List.of(drive(0)), store.current());
    }
  }

  @Test
  void noRosterCallsTheHomeOutdated() throws IOException {
    try (var store = MirroredStore.create(root(), 2)) {
      var rosters = store.home.drives().rosters();
      var home = rosters.home();
      assertThrows(IllegalArgumentException.class, () -> rosters.set(home, false));
      assertThrows(IllegalArgumentException.class, () -> rosters.begin(home.id(), Set.of()));
      assertTrue(rosters.isCurrent(home));
    }
  }

  @Test
  void otherHistoryStopsWritesAndIsRememberedWithoutItsDrive() throws IOException {
    rollBack();
    try (var store = open(2)) {
      mount(1);
      await(
          () -> store.home.drives().rosters().newest().orElseThrow().lineage().rival().isPresent());
      assertThrows(CompletionException.class, () -> store.put("late"));
      assertFalse(store.restarted.get());
    }
    unmount(1);

    assertTrue(refusal(2).contains("has found writes on " + drive(1)));
    Histories.keep(settings(2), drive(0), told::add, () -> {});
    try (var store = open(2)) {
      assertTrue(store.has("a"));
    }
  }

  @Test
  void driveOfAHistoryThatWasGivenUpReturnsAsAnOutdatedOne() throws IOException {
    createWith(4, "a");
    saveHost();
    unmount(0, 1);
    try (var store = open(4)) {
      store.put("lost");
    }
    mount(0, 1);
    unmount(2, 3);
    putHostBack();
    open(4).close();
    mount(2);

    Histories.keep(settings(4), drive(1), told::add, () -> {});
    mount(3);

    try (var store = open(4)) {
      assertFalse(store.has("lost"));
      assertEquals(2, store.current().size());
    }
  }

  @Test
  void snapshotInThePlaceOfARunningMirrorIsRebuilt() throws IOException {
    try (var store = MirroredStore.create(root(), 3)) {
      copy(drive(1), temporary.resolve("snapshot"));
      store.put("a");
      unmount(1);
      Files.move(temporary.resolve("snapshot"), drive(1));

      await(() -> store.current().equals(List.of(mirror(2))));
    }
    unmount(0);
    try (var store = open(3)) {
      assertTrue(store.has("a"));
    }
  }

  @Test
  @Timeout(60)
  void startWaitsOnlyWithoutAMajorityAndForALimitedTime() throws Exception {
    createWith(6, "a");
    unmount(0, 5);
    LateMounts.await(settings(6), Duration.ofHours(1));
    mount(5);
    unmount(1);
    LateMounts.await(settings(6), Duration.ofMillis(20));

    var start =
        Thread.ofPlatform()
            .daemon()
            .start(() -> LateMounts.await(settings(6), Duration.ofHours(1)));
    assertFalse(start.join(Duration.ofMillis(200)));
    mount(1);
    assertTrue(start.join(Duration.ofSeconds(30)));
  }

  @Test
  void startsWithoutWritesDisplaceNoOthers() {
    var away = Lineage.NONE.startedAt(0).startedAt(5);
    var lineage = away;
    for (int start = 0; start < 2 * Lineage.STARTS_MAX; start++) {
      lineage = lineage.startedAt(9);
    }

    assertEquals(Lineage.STARTS_MAX, lineage.starts().size());
    assertEquals(OptionalLong.of(9), lineage.sharedWith(away));
  }
}
