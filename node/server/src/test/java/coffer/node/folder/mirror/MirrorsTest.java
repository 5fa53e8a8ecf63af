package coffer.node.folder.mirror;

import static coffer.node.folder.mirror.MirroredStore.await;
import static coffer.node.folder.mirror.MirroredStore.copy;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.durable.DurableFile;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.digest.Digests;
import coffer.node.folder.FolderLocation;
import coffer.node.folder.mirror.MirrorDrive.Use;
import coffer.node.folder.mirror.StoppedMirrors.Change;
import coffer.node.index.log.standalone.LogExtent;
import coffer.node.runtime.Folders;
import coffer.vital.VitalFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class MirrorsTest extends MirrorsFixture {
  @Test
  void oneDriveGetsNoRoster() throws IOException {
    createWith(1, "a");
    assertFalse(Files.exists(drive(0).resolve("roster")));
  }

  @Test
  void killedNodeRunsFromTheLastMirrorAndGivesTheDataFolderItsContentBack() throws IOException {
    var first = MirroredStore.create(root(), 6);
    assertEquals(List.of(mirror(1), mirror(2)), first.current());
    first.put("a");
    first.kill(root());
    unmount(0, 1);
    try (var store = open(6)) {
      assertEquals(mirror(2), store.path());
      assertTrue(store.has("a"));
      assertEquals(List.of(mirror(3), mirror(4)), store.current());
      assertEquals(mirror(2), Home.find(settings(6)).data());
      assertFalse(Files.exists(drive(0)));
      store.put("b");
      Files.createDirectories(drive(0).resolve("chunks"));
      await(() -> store.current().equals(List.of(drive(0), mirror(3))));
      await(() -> !Files.exists(mirror(4)));
      store.put("c");
    }
    try (var store = open(6)) {
      assertEquals(drive(0), store.path());
      assertTrue(store.has("a") && store.has("b") && store.has("c"));
      assertEquals(List.of(mirror(2), mirror(3)), store.current());
    }
  }

  @Test
  void digestsShowTheRowsOfTheFolderThatTheNodeRanFrom() throws IOException {
    createWith(3, "a");
    unmount(0);
    long applied;
    try (var store = open(3)) {
      mount(0);
      await(() -> store.current().contains(drive(0)));
      store.put("b");
      applied = store.region.applied().index();
    }
    var printed = new ByteArrayOutputStream();
    Digests.print(List.of(drive(0), drive(1), drive(2)), new PrintStream(printed, true, UTF_8));
    var text = printed.toString(UTF_8);
    assertTrue(text.startsWith("rows region " + applied + " "), text);
  }

  @Test
  void outdatedDataFolderIsRecognized() throws IOException {
    createWith(3, "a");
    unmount(0);
    try (var store = open(3)) {
      store.put("b");
    }
    mount(0);
    unmount(1, 2);
    assertTrue(refusal(3).contains("too many"));
    mount(1, 2);
    try (var store = open(3)) {
      assertEquals(mirror(1), store.path());
      assertTrue(store.has("b"));
    }
  }

  @Test
  void copiedMirrorIsACopyUntilItsStoreIsJudged() throws IOException {
    var location = new FolderLocation(mirror(1));
    try (var store = MirroredStore.create(root(), 2)) {
      store.put("a");
      new FolderLocation(drive(0)).record();
      store.mirrors.verify();
    }
    assertFalse(location.isCopy());
    var original = Files.move(root(), temporary.resolve("original"));
    copy(original, root());
    assertTrue(location.isCopy());

    try (var store = open(2)) {
      await(() -> !store.current().isEmpty());
      store.mirrors.verify();
      assertTrue(location.isCopy());
      new FolderLocation(drive(0)).record();
      store.mirrors.verify();
      assertFalse(location.isCopy());
    }
  }

  @Test
  void copyOfTheDataFolderFromTheSameRunIsRecognized() throws IOException {
    var first = MirroredStore.create(root(), 2);
    copy(drive(0), temporary.resolve("copy"));
    first.put("a");
    first.put("b");
    await(() -> marked(mirror(1)) == 2);
    first.kill(root());
    copy(temporary.resolve("copy"), drive(0));
    try (var store = open(2)) {
      assertTrue(store.has("b"));
    }
  }

  private static long marked(Path folder) {
    try {
      return LogExtent.in(folder.resolve("raft")).values().stream()
          .mapToLong(LogExtent::mark)
          .sum();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void outdatedMirrorStartsOnlyWithConsent() throws IOException {
    createWith(3, "a");
    unmount(1);
    try (var store = open(3)) {
      store.put("b");
    }
    mount(1);
    unmount(0);
    Folders.delete(mirror(2));
    var told = new ArrayList<String>();
    assertTrue(refusal(3).contains("coffer recover"), refusal(3));
    assertTrue(StoppedMirrors.recover(settings(3), told::add, () -> {}).isEmpty());
    try (var store = open(3)) {
      assertTrue(store.has("a"));
      assertFalse(store.has("b"));
    }
    assertTrue(StoppedMirrors.recover(settings(3), told::add, () -> {}).isPresent());
  }

  @Test
  void halvesThatHaveRunApartAreRefusedAndKept() throws IOException {
    createWith(2, "a");
    saveHost();
    unmount(1);
    open(2).close();
    putHostBack();
    mount(1);
    unmount(0);
    try (var store = open(2)) {
      store.put("b");
      mount(0);
      await(() -> store.mirrors.status().diverged());
      assertEquals(List.of(), store.current());
    }
    assertTrue(refusal(2).contains("each has writes"));
    VitalFile.delete(drive(0).resolve("roster"));
    try (var store = open(2)) {
      assertTrue(store.has("b"));
      assertEquals(List.of(drive(0)), store.current());
    }
  }

  /**
   * After each crash one log has an entry that the other lacks, and then the data folder is lost.
   */
  @Test
  void entryOfACrashIsTheSameInAllLogsAfterwards() throws IOException {
    for (boolean onlyMirrorHasIt : List.of(true, false)) {
      Folders.delete(root());
      var first = MirroredStore.create(root(), 2);
      first.put("a");
      await(() -> marked(mirror(1)) == 1);
      var before = temporary.resolve("before");
      copy(root(), before);
      first.put("torn");
      await(() -> marked(mirror(1)) == 2);
      first.kill(root());
      var lacking = onlyMirrorHasIt ? "d0" : "d1";
      copy(before.resolve(lacking), root().resolve(lacking));
      var log = onlyMirrorHasIt ? "d1/mirror/raft" : "d0/raft";
      for (var file : Folders.list(before.resolve(log))) {
        if (file.toString().endsWith(".mark")) {
          copy(file, root().resolve(log).resolve(file.getFileName()));
        }
      }
      var built = Files.getLastModifiedTime(mirror(1).resolve("root-key.check"));
      try (var store = open(2)) {
        assertEquals(drive(0), store.path());
        store.put("b");
      }
      assertEquals(
          built, Files.getLastModifiedTime(mirror(1).resolve("root-key.check")), "not rebuilt");
      Folders.delete(drive(0));
      try (var store = open(2)) {
        assertTrue(store.has("a") && store.has("b"));
        assertEquals(!onlyMirrorHasIt, store.has("torn"));
      }
    }
  }

  @Test
  void mirrorThatIsDeletedOrDrainedMovesToAnotherDrive() throws IOException {
    try (var store = MirroredStore.create(root(), 5)) {
      store.put("a");
      unmount(1);
      await(() -> store.current().equals(List.of(mirror(2), mirror(3))));
      assertEquals(
          Files.readSymbolicLink(drive(0).resolve("root-key")),
          Files.readSymbolicLink(mirror(3).resolve("root-key")));
      try (var key = Files.newInputStream(mirror(2).resolve("root-key.check"))) {
        var zeros = new byte[key.available()];
        store.uses.put(drive(2), Use.LEAVING);
        await(() -> !Files.exists(drive(2).resolve("roster.lock")));
        assertArrayEquals(zeros, key.readAllBytes());
      }
      assertEquals(List.of(mirror(3), mirror(4)), store.current());
      assertEquals(List.of(drive(2).resolve("chunks")), Folders.list(drive(2)));
    }
  }

  @Test
  void nodeLeavesADataFolderThatFails() throws IOException {
    try (var store = MirroredStore.create(root(), 3)) {
      store.put("a");
      Files.delete(drive(0).resolve("root-key.check"));
      await(store.restarted::get);
      assertThrows(CompletionException.class, () -> store.put("late"));
    }
    try (var store = open(3)) {
      assertEquals(mirror(1), store.path());
      assertTrue(store.has("a"));
    }
  }

  @Test
  void nodeLeavesAMirrorWhoseDriveIsDrained() throws IOException {
    createWith(3, "a");
    unmount(0);
    try (var store = open(3)) {
      store.uses.put(drive(1), Use.LEAVING);
      await(store.restarted::get);
    }
    try (var store = open(3)) {
      assertEquals(mirror(2), store.path());
      assertTrue(store.has("a"));
    }
  }

  @Test
  void nodeLeavesADrainedDriveWithAllItsMirrors() throws IOException {
    createWith(5, "a");
    unmount(0);
    try (var store = open(5)) {
      store.uses.put(drive(1), Use.LEAVING);
      await(store.restarted::get);
    }
    assertEquals(3, RosterFile.in(drive(2)).orElseThrow().roster().current().size());
  }

  @Test
  void driveThatWasAwayDuringItsDrainLosesItsMirror() throws IOException {
    try (var store = MirroredStore.create(root(), 5)) {
      store.uses.put(drive(1), Use.OUT);
      await(() -> store.current().equals(List.of(mirror(2), mirror(3))));
      assertTrue(Files.exists(mirror(1)));
      store.uses.put(drive(1), Use.LEAVING);
      await(() -> Files.notExists(mirror(1)));
    }
  }

  @Test
  void damagedTableIsNotCopiedAndTheNodeLeavesIt() throws IOException {
    try (var store = MirroredStore.create(root(), 2)) {
      store.put("a");
      // A flush that the mirror does not hear of.
      store.region.checkpoint(temporary.resolve("checkpoint"));
      for (var file : Folders.list(drive(0).resolve("index/region"))) {
        if (file.toString().endsWith(".sst")) {
          var bytes = Files.readAllBytes(file);
          bytes[5] ^= 1;
          Files.write(file, bytes);
        }
      }
      store.region.persist();
      await(store.restarted::get);
    }
    try (var store = open(2)) {
      assertEquals(mirror(1), store.path());
      assertTrue(store.has("a"));
    }
  }

  @Test
  void secondProcessIsRefusedEvenWithoutTheDataFolder() throws IOException {
    try (var _ = MirroredStore.create(root(), 3)) {
      var words = settings(3).runningFrom(temporary.resolve("empty"));
      var refused = assertThrows(StartException.class, () -> Home.choose(words, Set.of()));
      assertTrue(String.valueOf(refused.getMessage()).contains("in use"));
    }
    var inMirror = settings(1).runningFrom(mirror(1));
    assertThrows(StartException.class, () -> Home.choose(inMirror, Set.of()));
  }

  @Test
  void emptyDataFolderBesideAnUnreadableRosterIsNoNewStore() throws IOException {
    createWith(2, "a");
    Folders.delete(drive(0));
    Files.write(drive(1).resolve("roster"), new byte[100]);
    VitalFile.unprotect(drive(1).resolve("roster"));
    assertTrue(refusal(2).contains("may belong to one"));
  }

  private static void replaceKey(NodeConfiguration home) {
    try {
      DurableFile.replace(home.data().resolve("root-key.sealed"), new byte[] {1});
      Files.delete(home.data().resolve("root-key"));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void commandsReachCurrentMirrorsAndEraseOutdatedOnes() throws IOException {
    for (var change : Change.values()) {
      Folders.delete(root());
      createWith(3, "a");
      unmount(1);
      open(3).close();
      mount(1);
      StoppedMirrors.change(settings(3), change, MirrorsTest::replaceKey, _ -> {});
      assertFalse(Files.exists(mirror(1)));
      assertFalse(Files.exists(mirror(2).resolve("root-key")));
      assertArrayEquals(new byte[] {1}, Files.readAllBytes(mirror(2).resolve("root-key.sealed")));
      Folders.delete(drive(0));
      try (var home = Home.choose(settings(3), Set.of())) {
        assertEquals(mirror(2), home.settings().data());
        assertTrue(home.run().orElseThrow().home().flaw().isEmpty());
      }
    }
  }

  @Test
  void commandThatFailsHalfWayLeavesNoMirrorCurrent() throws IOException {
    createWith(3, "a");
    Runnable fail =
        () -> {
          throw new StartException("wrong passphrase");
        };
    assertThrows(
        StartException.class,
        () -> StoppedMirrors.change(settings(3), Change.KEYS, _ -> fail.run(), _ -> {}));
    try (var home = Home.choose(settings(3), Set.of())) {
      assertNotEquals(List.of(), home.run().orElseThrow().mirrors());
    }
    assertThrows(
        StartException.class,
        () ->
            StoppedMirrors.change(
                settings(3),
                Change.KEYS,
                home -> {
                  replaceKey(home);
                  fail.run();
                },
                _ -> {}));
    unmount(0);
    assertTrue(refusal(3).contains("latest keys"));
  }

  @Test
  void firstNodeOfAClusterLeavesNoMirrorToStartFrom() throws IOException {
    createWith(3, "a");
    try (var home = Home.choose(settings(3), Set.of())) {
      home.endMirrors();
    }
    assertFalse(Files.exists(mirror(1)));
    unmount(0);
    assertTrue(refusal(3).contains("latest keys"));
  }

  @Test
  void tornRosterLeavesTheOneBefore() throws IOException {
    createWith(2, "a");
    var path = drive(1).resolve("roster");
    long epoch = RosterFile.in(drive(1)).orElseThrow().roster().epoch();
    var whole = Files.readAllBytes(path);
    var epochs = new ArrayList<Long>();
    for (int slot = 0; slot < 2; slot++) {
      var torn = whole.clone();
      torn[slot * RosterFile.SLOT_BYTES + 20] ^= 1;
      Files.write(path, torn);
      epochs.add(RosterFile.in(drive(1)).orElseThrow().roster().epoch());
    }
    assertEquals(Set.of(epoch - 1, epoch), Set.copyOf(epochs));
  }

  @Test
  void lostRosterIsRestoredFromItsCopy() throws IOException {
    createWith(2, "a");
    Folders.delete(drive(1));
    Files.delete(drive(0).resolve("roster"));
    try (var store = open(2)) {
      assertTrue(store.has("a"));
    }
    assertTrue(Files.exists(drive(0).resolve("roster")));
  }
}
