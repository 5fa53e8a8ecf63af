package coffer.node.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.format.BlobList;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.Group;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.format.PackWriter;
import coffer.node.backup.format.PlaceOwner;
import coffer.node.backup.format.SecondCopies;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.FolderPlace;
import coffer.node.backup.resume.VerifiedFiles;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.storage.disk.ChunkLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pruning a place that has lost files must not lose more. */
final class PruneDamageTest {
  private static final String ONE = "01".repeat(16);
  private static final String TWO = "02".repeat(16);
  private static final Clock CLOCK = Clock.systemUTC();

  @TempDir private Path folder = Path.of("");
  private BackupPlace place = new FolderPlace(Path.of(""));

  @BeforeEach
  void use() throws IOException {
    place = new FolderPlace(folder);
    PlaceOwner.require(place, "c");
  }

  /** Returns the new packs. */
  private Set<String> copy(String blob, int chunks) throws IOException {
    var before = files("packs");
    var chunk = new byte[ChunkLayout.CHUNK_BYTES];
    try (var writer = new PackWriter(place, (file, bytes) -> {})) {
      for (int number = 0; number < chunks; number++) {
        writer.add(blob, (long) chunks * chunk.length, number, chunk, 0, chunk.length);
      }
      writer.finish();
    }
    var added = new HashSet<>(files("packs"));
    added.removeAll(before);
    return added;
  }

  private void backup(String id, String... blobs) throws IOException {
    backup(id, "", List.of(), blobs);
  }

  private void backup(String id, String rootKey, List<String> savedKeys, String... blobs)
      throws IOException {
    var bytes = ByteBuffer.allocate(BlobList.ENTRY_BYTES * blobs.length);
    for (var blob : blobs) {
      bytes.put(HexFormat.of().parseHex(blob)).putLong(1);
    }
    var table = stored("tables/" + id, id, new byte[1]);
    var list = stored("tables/list-" + id, "", bytes.array());
    var groups = List.of(new Group("region", List.of(table.with(list))));
    var now = CLOCK.instant().toString();
    new Manifest(
            Manifest.VERSION,
            id,
            now,
            "c",
            "z",
            false,
            rootKey,
            Map.of(),
            groups,
            0,
            0,
            List.of(),
            null,
            null,
            null,
            savedKeys)
        .write(place, digest -> "seal");
  }

  private StoredFile stored(String name, String source, byte[] content) throws IOException {
    place.write(name, content);
    return new StoredFile(name, source, name, content.length, Manifest.sha256(content), null);
  }

  private Set<String> files(String in) throws IOException {
    return place.list(in).keySet();
  }

  private void flip(String file) throws IOException {
    var content = Files.readAllBytes(folder.resolve(file));
    content[content.length / 2] ^= 1;
    Files.write(folder.resolve(file), content);
  }

  private Prune.Result prune(int keep) throws IOException {
    return Prune.run(place, Optional.of(keep), Optional.empty(), CLOCK);
  }

  private List<String> problems() throws IOException {
    return Verification.run(place, Manifest.ids(place), CLOCK).problems();
  }

  @Test
  void newestBackupWhoseKeyIsSavedStaysUntilALaterOneHasIt() throws Exception {
    backup("a", "old", List.of("old"));
    backup("b", "old", List.of("old"));
    backup("c", "new", List.of());
    assertEquals(List.of("b"), prune(1).keptForKey());
    assertEquals(List.of("b", "c"), Manifest.ids(place));

    backup("d", "new", List.of("new", "old"));
    assertEquals(List.of("b", "c"), prune(1).backups());
  }

  @Test
  void backupThatAloneHasTheKeyOfAnotherStaysWithIt() throws Exception {
    backup("a", "one", List.of("one"));
    backup("b", "one", List.of());
    backup("c", "other", List.of("other"));
    assertEquals(List.of("a"), prune(2).keptForKey());
    assertEquals(List.of("a", "b"), prune(1).backups());
  }

  @Test
  void wholeCopyOfLongBlobStaysAndDamagedOneGoes() throws Exception {
    var first = copy(ONE, 33);
    backup("a", ONE);
    flip(first.iterator().next());
    assertFalse(problems().isEmpty());
    assertEquals(1, files("damaged").size());
    var second = copy(ONE, 33);
    assertEquals(List.of(), problems());
    prune(1);
    assertEquals(second, files("packs"));
    assertEquals(Set.of(), files("damaged"));
    assertEquals(List.of(), problems());
  }

  @Test
  void oneOfSeveralCopiesIsReadBeforeTheOthersGo() throws Exception {
    backup("a", ONE);
    for (int damaged = 0; damaged < 4; damaged++) {
      flip(copy(ONE, 1).iterator().next());
    }
    var whole = copy(ONE, 1);
    prune(1);
    assertEquals(whole, files("packs"));
  }

  @Test
  void sparsePackIsWrittenAnewAndShortListsAreJoined() throws Exception {
    var ids = IntStream.rangeClosed(10, 29).mapToObj(number -> ("" + number).repeat(16)).toList();
    for (var id : ids) {
      try (var writer = new PackWriter(place, (file, bytes) -> {})) {
        writer.add(id, 10, 0, new byte[10], 0, 10);
        if (id.equals(ids.getFirst())) {
          writer.add(ONE, 100, 0, new byte[100], 0, 100);
        }
        writer.finish();
      }
    }
    backup("a", ids.toArray(String[]::new));

    assertEquals(110 + 2 * Integer.BYTES, prune(1).bytes());

    assertEquals(Set.of(10L + Integer.BYTES), Set.copyOf(place.list("packs").values()));
    assertEquals(2, files("directories").size());
    assertEquals(List.of(), problems());
  }

  @Test
  void blobsThatNoNodeHadAreKnownBeyondThoseInTheManifest() throws Exception {
    var list = ByteBuffer.allocate(2 * BlobList.ENTRY_BYTES);
    List.of(ONE, TWO).forEach(blob -> list.put(HexFormat.of().parseHex(blob)).putLong(1));
    var all = stored("tables/missing", "", list.array());
    backup("a");
    backup("b", ONE, TWO);
    var made = Manifest.of(place, "b");
    new Manifest(
            1,
            "b",
            made.created(),
            "c",
            "z",
            false,
            "",
            Map.of(),
            made.groups(),
            0,
            0,
            List.of(ONE),
            null,
            all,
            null,
            null)
        .write(place, digest -> "seal");

    assertEquals("a", prune(1).lastSound());
    assertEquals(List.of("a", "b"), Manifest.ids(place));

    assertEquals(2, Manifest.of(place, "b").unreadable());
    assertTrue(problems().getFirst().endsWith("2 of which no node had at the time of the backup"));
  }

  @Test
  void interruptedVerifyGoesOnOnceAndForAWeek() throws Exception {
    var pack = copy(ONE, 1).iterator().next();
    backup("a", ONE);
    var whole = Verification.run(place, List.of("a"), CLOCK).bytes();
    var sha256 = Manifest.sha256(Files.readAllBytes(folder.resolve(pack)));

    interruptVerify(pack, sha256, Duration.ofDays(6));
    var rest = Verification.run(place, List.of("a"), CLOCK);
    assertEquals(List.of(), rest.problems());
    assertEquals(whole - Files.size(folder.resolve(pack)), rest.bytes());
    assertEquals(whole, Verification.run(place, List.of("a"), CLOCK).bytes());

    interruptVerify(pack, sha256, Duration.ofDays(8));
    assertEquals(whole, Verification.run(place, List.of("a"), CLOCK).bytes());

    interruptVerify(pack, sha256, Duration.ofDays(1));
    place.delete(pack);
    assertFalse(problems().isEmpty());
  }

  /** Leaves what a verify leaves that has taken a minute for a file, and was killed. */
  private void interruptVerify(String file, String sha256, Duration ago) throws IOException {
    var now = new Instant[] {CLOCK.instant().minus(ago)};
    InstantSource clock = () -> now[0];
    try (var scratch = Scratch.in(folder)) {
      var verified = new VerifiedFiles(place, scratch, clock.withZone(ZoneOffset.UTC));
      now[0] = now[0].plusSeconds(60);
      verified.add(file, sha256);
    }
  }

  @Test
  void damageToAPackCostsOnlyTheBlobThatItCovers() throws Exception {
    var three = "03".repeat(16);
    try (var writer = new PackWriter(place, (file, bytes) -> {})) {
      for (var blob : List.of(ONE, TWO, three)) {
        writer.add(blob, 100, 0, new byte[100], 0, 100);
      }
      writer.finish();
    }
    backup("a", ONE, TWO, three);
    var pack = files("packs").iterator().next();

    flip(pack);
    assertEquals(List.of("backup a is missing 1 blob"), problems());
    Files.write(folder.resolve(pack), Arrays.copyOf(Files.readAllBytes(folder.resolve(pack)), 300));
    assertEquals(List.of("backup a is missing 2 blobs"), problems());
  }

  @Test
  void everyDescribingFileSurvivesTheLossOfEitherCopy() throws Exception {
    copy(ONE, 1);
    backup("a", ONE);
    place = new SecondCopies(place);
    assertEquals(List.of(), problems());
    copy(TWO, 1);
    backup("b", TWO);
    var describing = new HashSet<>(Set.of("coffer-backups"));
    for (var kind : List.of("backups", "directories", "copies")) {
      describing.addAll(files(kind));
    }
    assertEquals(10, describing.size());

    for (var name : describing) {
      var content = Files.readAllBytes(folder.resolve(name));
      for (boolean deleted : List.of(false, true)) {
        if (deleted) {
          Files.delete(folder.resolve(name));
        } else {
          flip(name);
        }
        assertEquals(2, prune(2).left(), name);
        assertEquals(List.of(), problems(), name);
        assertArrayEquals(content, Files.readAllBytes(folder.resolve(name)), name);
      }
    }
    prune(1);
    assertEquals(List.of("b"), Manifest.ids(place));
    assertEquals(3, files("copies").size());
  }

  @Test
  void packsOfLostDirectoryStay() throws Exception {
    var packs = copy(ONE, 1);
    backup("a", ONE);
    place.delete(files("directories").iterator().next());
    prune(1);
    assertEquals(packs, files("packs"));
  }

  @Test
  void nothingGoesWhereManifestsAreMissing() throws Exception {
    var packs = copy(ONE, 1);
    backup("a", ONE);
    place.delete("backups/a");
    assertEquals(0, prune(1).bytes());
    assertEquals(packs, files("packs"));
    assertEquals(2, files("tables").size());
  }

  @Test
  void truncatedListStopsPrune() throws Exception {
    copy(ONE, 1);
    copy(TWO, 1);
    backup("a", ONE, TWO);
    var list = folder.resolve("tables/list-a");
    Files.write(list, Arrays.copyOf(Files.readAllBytes(list), BlobList.ENTRY_BYTES));
    assertThrows(IOException.class, () -> prune(1));
    assertEquals(2, files("packs").size());
  }

  @Test
  void wholeBackupDoesNotGoForDamagedOne() throws Exception {
    copy(ONE, 1);
    backup("a", ONE);
    place.delete(copy(TWO, 1).iterator().next());
    backup("b", TWO);
    var refused = assertThrows(IOException.class, () -> prune(1));
    assertTrue(
        String.valueOf(refused.getMessage()).contains("backup b would be kept and is damaged"));
    assertEquals(List.of("a", "b"), Manifest.ids(place));
  }

  @Test
  void damagedManifestGoesWhenItIsDue() throws Exception {
    backup("a");
    backup("b");
    flip("backups/a");
    assertEquals(List.of("a"), prune(1).backups());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pack", "table", "rows"})
  void lastSoundBackupStaysAlthoughNoChecksumWasVerified(String damaged) throws Exception {
    backup("a");
    copy(ONE, 1);
    backup("b", ONE);
    var pack = copy(TWO, 1).iterator().next();
    backup("c", ONE, TWO);
    switch (damaged) {
      case "pack" -> flip(pack);
      case "table" -> flip("tables/c");
      default -> Manifest.Unrestorable.in(place).add(new Manifest.Unrestorable("c"));
    }

    if (damaged.equals("pack")) {
      assertThrows(IOException.class, () -> prune(1));
    } else {
      assertEquals(List.of("a"), prune(1).backups());
    }

    assertEquals(List.of(), Verification.run(place, List.of("b"), CLOCK).problems());
  }
}
