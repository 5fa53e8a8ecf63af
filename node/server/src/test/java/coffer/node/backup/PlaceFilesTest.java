package coffer.node.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.Group;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.format.PlaceOwner;
import coffer.node.backup.place.BackupPlace.Content;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.place.ProcessMark;
import coffer.node.backup.service.GarbageHold;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a place that tell which backups there are, and who works there. */
final class PlaceFilesTest {
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

  @TempDir private Path folder = Path.of("");
  private FolderPlace place = new FolderPlace(Path.of(""));

  @BeforeEach
  void use() {
    place = new FolderPlace(folder);
  }

  private Manifest backup(String id, Instant made, String... tables) throws IOException {
    var files =
        Arrays.stream(tables)
            .map(name -> new StoredFile(name, name, "tables/" + name, 1, "", null))
            .toList();
    var manifest =
        new Manifest(
            Manifest.VERSION,
            id,
            made.toString(),
            "c",
            "zone1-az1",
            false,
            "",
            Map.of(),
            List.of(new Group("region", files)),
            0,
            0,
            List.of(),
            null,
            null,
            null,
            null);
    for (var table : tables) {
      place.write("tables/" + table, new byte[1]);
    }
    PlaceOwner.require(place, "c");
    manifest.write(place, digest -> "seal");
    return manifest;
  }

  @Test
  void damagedManifestIsRejected() throws Exception {
    var written = backup("a", NOW);
    assertEquals(written.groups(), Manifest.of(place, "a").groups());
    var file = folder.resolve("backups/a");
    var text = Files.readString(file);
    for (int length : new int[] {0, 1, text.length() / 2, text.length() - 1}) {
      Files.writeString(file, text.substring(0, length));
      assertThrows(IOException.class, () -> Manifest.of(place, "a"), () -> length + " characters");
    }
    Files.writeString(file, text.replace("zone1", "zone2"));
    var changed = assertThrows(IOException.class, () -> Manifest.of(place, "a"));
    assertEquals("the manifest of backup a is damaged", changed.getMessage());
  }

  @Test
  void interruptedWriteLeavesNoFile() throws Exception {
    var failing =
        new Content() {
          @Override
          public long length() {
            return 10;
          }

          @Override
          public byte[] read(long offset, int length) throws IOException {
            if (offset > 0) {
              throw new IOException("No space left on device");
            }
            return new byte[5];
          }
        };
    assertThrows(IOException.class, () -> place.write("packs/a", failing));
    assertEquals(Map.of(), place.list("packs"));
    try (var left = Files.list(folder.resolve("packs"))) {
      assertEquals(0, left.count());
    }
  }

  @Test
  void placeBelongsToOneCluster() throws Exception {
    PlaceOwner.require(place, "one");
    PlaceOwner.require(place, "one");
    var refused = assertThrows(IOException.class, () -> PlaceOwner.require(place, "other"));
    assertTrue(String.valueOf(refused.getMessage()).contains("of cluster one, not of other"));
  }

  @Test
  void pruneDeletesFilesOfOldBackupsOnly() throws Exception {
    backup("a", NOW.minus(Duration.ofDays(40)), "old", "shared");
    backup("b", NOW.minus(Duration.ofDays(20)), "shared");
    backup("c", NOW, "new");
    var pruned = Prune.run(place, Optional.empty(), Optional.of(Duration.ofDays(30)), CLOCK);
    assertEquals(List.of("a"), pruned.backups());
    assertEquals(List.of("b", "c"), Manifest.ids(place));
    assertEquals(
        List.of("tables/new", "tables/shared"), List.copyOf(place.list("tables").keySet()));
    assertEquals(List.of("b"), Prune.run(place, Optional.of(1), Optional.empty(), CLOCK).backups());
  }

  @Test
  void newestBackupIsNeverPruned() {
    var now = NOW.plus(Duration.ofDays(1000));
    var due =
        Prune.due(
            List.of("a", "b"), Optional.of(1), Optional.of(Duration.ofDays(1)), id -> NOW, now);
    assertEquals(List.of("a"), due);
  }

  @Test
  void pruneIsRefusedDuringABackup() throws Exception {
    backup("a", NOW);
    try (var backup = PlaceLock.shared(place, CLOCK);
        var another = PlaceLock.shared(place, CLOCK)) {
      backup.requireHeld();
      another.requireHeld();
      assertThrows(IOException.class, () -> PlaceLock.exclusive(place, CLOCK));
      var later = Clock.offset(CLOCK, PlaceLock.DEAD_AFTER);
      try (var prune = PlaceLock.exclusive(place, later)) {
        prune.requireHeld();
        assertThrows(IOException.class, () -> PlaceLock.shared(place, later));
      }
    }
    assertEquals(Map.of(), place.list(PlaceLock.FOLDER));
  }

  @Test
  void markOfKilledBackupDoesNotBlockPrune() throws Exception {
    backup("a", NOW);
    var backup = new ProcessBuilder("cat").start();
    try {
      var mark = PlaceLock.FOLDER + "/backup-1" + ProcessMark.of(backup.pid());
      place.write(mark, (NOW + "\n").getBytes(StandardCharsets.UTF_8));
      assertThrows(IOException.class, () -> PlaceLock.exclusive(place, CLOCK));
    } finally {
      backup.destroyForcibly().waitFor();
    }
    assertEquals(1, Prune.run(place, Optional.of(1), Optional.empty(), CLOCK).left());
    assertEquals(Map.of(), place.list(PlaceLock.FOLDER));
  }

  @Test
  void markOfAnotherMachineBlocksPrune() throws Exception {
    var mark = PlaceLock.FOLDER + "/backup-1." + "0".repeat(32) + ".99999999.1";
    place.write(mark, (NOW + "\n").getBytes(StandardCharsets.UTF_8));
    assertThrows(IOException.class, () -> PlaceLock.exclusive(place, CLOCK));
  }

  @Test
  void abandonedBackupHoldsNoGarbage() {
    var nanos = new long[1];
    var hold = new GarbageHold(() -> nanos[0]);
    hold.renew("a");
    nanos[0] = GarbageHold.LASTS.toNanos() - 1;
    assertTrue(hold.inForce());
    hold.renew("b");
    nanos[0]++;
    assertTrue(hold.inForce());
    assertEquals(false, hold.has("a"));
    hold.end("b");
    assertEquals(false, hold.inForce());
  }
}
