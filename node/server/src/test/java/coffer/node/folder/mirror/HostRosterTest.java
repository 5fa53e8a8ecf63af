package coffer.node.folder.mirror;

import static coffer.node.folder.mirror.MirroredStore.await;
import static coffer.node.folder.mirror.MirroredStore.copy;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class HostRosterTest extends MirrorsFixture {
  private void writeWithout(int drives, int... away) throws IOException {
    unmount(away);
    try (var store = open(drives)) {
      store.put("new");
    }
    mount(away);
  }

  @Test
  void outdatedDriveAloneStartsOnlyWithConsent() throws IOException {
    createWith(2, "a");
    writeWithout(2, 1);
    unmount(0);

    var said = refusal(2);
    assertTrue(said.contains("outdated") && said.contains(drive(0) + ")"), said);
    assertTrue(StoppedMirrors.recover(settings(2), _ -> {}, () -> {}).isEmpty());
    try (var store = open(2)) {
      assertFalse(store.has("new"));
    }
  }

  @Test
  void outdatedMajorityIsRefused() throws IOException {
    try (var store = MirroredStore.create(root(), 3)) {
      unmount(1, 2);
      await(() -> store.home.drives().rosters().seats().size() == 1);
      store.put("new");
    }
    mount(1, 2);
    unmount(0);
    assertTrue(refusal(3).contains("coffer recover"));
  }

  @Test
  void eitherCurrentDriveStartsAloneEvenWithAStaleHostFolder() throws IOException {
    createWith(2, "a");
    saveHost();
    writeWithout(2, 0);
    open(2).close();
    putHostBack();
    unmount(1);
    try (var store = open(2)) {
      assertTrue(store.has("new"));
    }
  }

  @Test
  void lostHostFolderNeedsMoreThanHalfOfTheDrives() throws IOException {
    createWith(4, "a");
    VitalFile.delete(hostRoster());
    unmount(2, 3);
    assertTrue(refusal(4).contains("has no roster"));
    mount(2);
    open(4).close();
  }

  @Test
  void snapshotStartsOnlyIfAllDrivesArePutBack() throws IOException {
    createWith(2, "a");
    var snapshot = temporary.resolve("snapshot");
    copy(root(), snapshot);
    writeWithout(2);
    copy(snapshot.resolve("d0"), drive(0));
    copy(snapshot.resolve("d1"), drive(1));

    unmount(1);
    assertTrue(refusal(2).contains("outdated"));
    mount(1);
    try (var store = open(2)) {
      assertFalse(store.has("new"));
    }
  }

  private Path hostRoster() throws IOException {
    try (var files = Files.walk(host().path())) {
      return files.filter(file -> file.endsWith("roster")).findFirst().orElseThrow();
    }
  }

  /** Root ignores modes, so folders take the names under which files are replaced. */
  private Path closeHostToWrites() throws IOException {
    var roster = hostRoster();
    Files.delete(roster);
    Files.createDirectories(roster.resolveSibling("roster.copy.partial/full"));
    return Files.createDirectories(roster.resolveSibling("roster.partial/full"));
  }

  @Test
  void hostFolderThatTakesNoWritesStopsTheNodeOnlyWhenADriveIsLeftBehind() throws IOException {
    createWith(2, "a");
    var obstacle = closeHostToWrites();
    try (var store = open(2)) {
      store.put("b");
      unmount(1);
      await(store.restarted::get);
      assertThrows(CompletionException.class, () -> store.put("c"));
    }
    var said = assertThrows(StartException.class, () -> open(2)).getMessage();
    assertTrue(String.valueOf(said).contains("cannot record which drives"), said);

    Folders.delete(obstacle.resolveSibling(""));
    Folders.delete(obstacle.resolveSibling("").resolveSibling("roster.copy.partial"));
    try (var store = open(2)) {
      assertTrue(store.has("b"));
    }
  }
}
