package coffer.node.index.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.RowDamage;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.node.runtime.Folders;
import coffer.node.runtime.KilledFolder;
import coffer.node.runtime.rocksdb.RowFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each file of a group in each way, and compares what is recovered with what was written.
 */
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class GroupRecoveryTest {
  private static final int BLOCK = 4096;
  private static final int OBJECTS = 300;
  private static final Pattern RANGE =
      Pattern.compile(
          "rows may be lost between (?:object kept/(\\w+)|.*) and (?:object kept/(\\w+)|.*)");

  @TempDir private static Path templates;
  private static Map<String, String> objects;
  private static Map<String, String> keyRing;
  private static Map<String, String> buckets;

  @TempDir private Path folder;

  enum Damage {
    FLIPPED_BIT,
    FIRST_BLOCK,
    MIDDLE_BLOCK,
    LAST_BLOCK,
    TRUNCATED,
    MISSING;

    void applyTo(Path file) throws IOException {
      var bytes = Files.readAllBytes(file);
      int used = bytes.length;
      while (used > 1 && bytes[used - 1] == 0) {
        used--;
      }
      switch (this) {
        case FLIPPED_BIT -> {
          bytes[used / 2] ^= 4;
          Files.write(file, bytes);
        }
        case FIRST_BLOCK -> zeroBlock(file, 0);
        case MIDDLE_BLOCK -> zeroBlock(file, used / 2);
        case LAST_BLOCK -> zeroBlock(file, used - 1);
        case TRUNCATED -> Files.write(file, Arrays.copyOf(bytes, used / 2));
        case MISSING -> Files.delete(file);
      }
    }
  }

  private static void zeroBlock(Path file, int position) throws IOException {
    var bytes = Files.readAllBytes(file);
    int start = position / BLOCK * BLOCK;
    Arrays.fill(bytes, start, Math.min(bytes.length, start + BLOCK), (byte) 0);
    Files.write(file, bytes);
  }

  /** Makes an old table with a blob file, a newer table, and entries that only the log has. */
  @BeforeAll
  static void fill() throws IOException {
    try (var group = new SampleGroup(templates.resolve("stopped"))) {
      var first =
          new RowChanges()
              .put(RowKeys.bucket("kept"), BucketCodec.encode(Samples.bucket("kept", 1)));
      first.put(RowKeys.keyRing("store-key"), new byte[2000]);
      for (int number = 0; number < OBJECTS; number++) {
        first.put(
            SampleGroup.objectKey(number),
            SampleGroup.object(number, "first".repeat(number % 50 == 9 ? 400 : 30)));
        first.put(
            RowKeys.keyRing("iam-key/" + number), ("secret " + number + ".").getBytes(ISO_8859_1));
      }
      group.write(first);
      group.compact();
      change(group, 0);
      group.purgeLog();
      change(group, 2);
      KilledFolder.copy(templates.resolve("stopped"), templates.resolve("killed"));
      objects = group.read(RowKeys.OBJECT);
      keyRing = group.read(RowKeys.KEY_RING);
      buckets = group.read(RowKeys.BUCKET);
    }
  }

  private static void change(SampleGroup group, int first) {
    for (int number = first; number < OBJECTS; number += 10) {
      group.write(
          new RowChanges()
              .put(SampleGroup.objectKey(number), SampleGroup.object(number, "later".repeat(100)))
              .delete(SampleGroup.objectKey(number + 1))
              .delete(RowKeys.keyRing("iam-key/" + number)));
    }
  }

  private Path copyOf(String template) throws IOException {
    var data = folder.resolve("data");
    Folders.delete(data);
    KilledFolder.copy(templates.resolve(template), data);
    return data;
  }

  private static List<Path> files(Path data, String pattern) throws IOException {
    try (var all = Files.walk(data)) {
      return all.filter(
              file -> Files.isRegularFile(file) && file.getFileName().toString().matches(pattern))
          .sorted()
          .toList();
    }
  }

  /** Fails if a vital row differs, or an object without a report. Returns how many objects do. */
  private static int differencesAfterRecovery(Path data, String cell) throws IOException {
    try (var group = new SampleGroup(data)) {
      assertEquals(objects, group.read(RowKeys.OBJECT), cell);
    } catch (DamagedLogException | UncheckedIOException refused) {
      assertTrue(
          refused instanceof DamagedLogException || RowDamage.in(refused), cell + ": " + refused);
    }
    var report = SampleGroup.recover(data);
    try (var group = new SampleGroup(data)) {
      assertEquals(keyRing, group.read(RowKeys.KEY_RING), cell);
      assertEquals(buckets, group.read(RowKeys.BUCKET), cell);
      var found = group.read(RowKeys.OBJECT);
      var changed =
          IntStream.range(0, OBJECTS)
              .mapToObj("o%03d"::formatted)
              .filter(name -> !Objects.equals(objects.get(name), found.get(name)))
              .toList();
      for (var name : changed) {
        assertTrue(
            report.stream()
                .anyMatch(
                    line ->
                        line.endsWith(": object kept/" + name)
                            || line.contains("of the log are lost")
                            || (!found.containsKey(name) && isInRange(name, line))),
            cell + ": " + name + " is not in " + report);
      }
      group.write(new RowChanges().delete(SampleGroup.objectKey(0)));
      return changed.size();
    }
  }

  private static boolean isInRange(String name, String line) {
    var range = RANGE.matcher(line);
    return range.matches()
        && (range.group(1) == null || range.group(1).compareTo(name) <= 0)
        && (range.group(2) == null || name.compareTo(range.group(2)) <= 0);
  }

  /** The file {@code peer} has a second copy among the small files of the data folder. */
  @ParameterizedTest
  @EnumSource
  void onlyWhatTheDamageCoversIsLost(Damage damage) throws IOException {
    boolean wholeFile = damage == Damage.MISSING || damage == Damage.TRUNCATED;
    boolean laterBlock = damage == Damage.MIDDLE_BLOCK || damage == Damage.LAST_BLOCK;
    long bytesMin = damage == Damage.MISSING ? 0 : laterBlock ? 3 * BLOCK : 1;
    for (var file :
        files(copyOf("killed"), "(?!peer|LOG|LOCK).*").stream()
            .filter(each -> each.toFile().length() >= bytesMin)
            .toList()) {
      var data = copyOf("killed");
      damage.applyTo(file);
      var cell = damage + " of " + file.getFileName();
      boolean holdsObjects = RowFiles.holdsRows(file) || cell.contains("log_");
      int lost = differencesAfterRecovery(data, cell);
      assertTrue(lost <= (!holdsObjects ? 0 : wholeFile ? OBJECTS : 40), cell + " cost " + lost);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"MIDDLE_BLOCK", "MISSING"})
  void logAndNewestTableStandInForEachOther(Damage damage) throws IOException {
    for (var pattern : List.of("log_.*", ".*sst")) {
      var data = copyOf("stopped");
      damage.applyTo(files(data, pattern).getLast());
      // A run of the node would drop these entries from the log.
      SampleGroup.recover(data);
      assertEquals(0, differencesAfterRecovery(data, pattern));
    }
  }

  /**
   * A link to itself cannot be opened. The error includes the path, so with this name of the folder
   * it reads like that of a bad inode.
   */
  @ParameterizedTest
  @ValueSource(strings = {".*sst", "MANIFEST.*", "CURRENT", "vital-rows", "log_.*"})
  void fileWithABadInodeCountsAsMissing(String pattern) throws IOException {
    var data = Files.move(copyOf("stopped"), folder.resolve("Structure needs cleaning"));
    var file = files(data, pattern).getLast();
    Files.delete(file);
    Files.createSymbolicLink(file, file.getFileName());

    SampleGroup.recover(data);

    assertFalse(Files.isSymbolicLink(file));
    assertEquals(0, differencesAfterRecovery(data, pattern));
  }

  @Test
  void manifestThatIsCutAtAnyRecordCostsNoTable() throws IOException {
    var manifest = files(copyOf("killed"), "MANIFEST.*").getFirst();
    var bytes = ByteBuffer.wrap(Files.readAllBytes(manifest)).order(ByteOrder.LITTLE_ENDIAN);
    for (int end = 0; end < bytes.limit(); end += 7 + bytes.getChar(end + 4)) {
      var data = copyOf("killed");
      Files.write(manifest, Arrays.copyOf(bytes.array(), end));
      assertEquals(0, differencesAfterRecovery(data, "cut at " + end));
    }
  }

  @Test
  void withoutTheSecondCopyObjectsMoveToLostAndFoundAndNoAccessKeyReturns() throws IOException {
    var data = copyOf("killed");
    Files.delete(data.resolve("rows/vital-rows"));
    Damage.FIRST_BLOCK.applyTo(files(data, ".*sst").getFirst());
    Damage.MISSING.applyTo(files(data, ".*sst").getLast());

    assertTrue(SampleGroup.recover(data).toString().contains("review users"));

    try (var group = new SampleGroup(data)) {
      assertEquals(Set.of("lost-found-000000000000"), group.read(RowKeys.BUCKET).keySet());
      assertTrue(keyRing.keySet().containsAll(group.read(RowKeys.KEY_RING).keySet()));
    }
  }

  @Test
  void emptiedFolderIsNotTakenForAnEmptyIndex() throws IOException {
    var data = copyOf("killed");
    Folders.delete(data.resolve("rows"));
    assertTrue(
        assertThrows(IOException.class, () -> SampleGroup.recover(data))
            .toString()
            .contains("restore a backup"));
  }

  @Test
  void replicaWithAPurgedLogNeedsItsVoters() throws IOException {
    var voters = files(copyOf("killed"), "raft-meta.conf").getFirst();
    LogFiles.requireVoters(voters.resolveSibling(""));
    Files.delete(voters);
    assertThrows(
        DamagedLogException.class, () -> LogFiles.requireVoters(voters.resolveSibling("")));
  }

  @Test
  void olderVersionDoesNotPassForALostOne() throws IOException {
    var data = copyOf("killed");
    try (var group = new SampleGroup(data)) {
      var older = VersionRow.of(SampleGroup.object(OBJECTS, "older"));
      group.write(
          new RowChanges()
              .put(
                  RowKeys.version(SampleGroup.BUCKET_ID, "o009", older.version().order()),
                  older.encode()));
    }
    Damage.MISSING.applyTo(files(data, ".*blob").getFirst());

    assertTrue(SampleGroup.recover(data).toString().contains("delete marker"));

    try (var group = new SampleGroup(data)) {
      var newest = List.copyOf(group.read(RowKeys.VERSION).values()).getFirst();
      assertEquals(
          Optional.empty(), VersionRow.decode("o009", newest.getBytes(ISO_8859_1)).object());
    }
  }

  @Test
  void writesAndCheckpointsGoOnAfterACompactionHasMetDamage() throws IOException {
    var data = copyOf("stopped");
    Damage.FLIPPED_BIT.applyTo(files(data, ".*sst").getFirst());
    try (var group = new SampleGroup(data)) {
      assertThrows(IOException.class, group::compact);
      // Enough tables follow to start another compaction, if these were still on.
      for (int number = 0; number < 6; number++) {
        group.write(new RowChanges().put(RowKeys.job("job" + number), new byte[1]));
        group.rows.checkpoint(folder.resolve("checkpoint" + number));
      }
      assertTrue(group.rows.hasDamagedFile());
      assertEquals(Optional.empty(), group.rows.writeFailure());
      assertEquals(6, group.read(RowKeys.JOB).size());
    }
    assertEquals(0, differencesAfterRecovery(data, "a flipped bit"));
  }

  @Test
  void secondCopyIsWrittenAgainAndForgetsErasedRows() throws IOException {
    var data = copyOf("killed");
    var copy = data.resolve("rows/vital-rows");
    try (var group = new SampleGroup(data)) {
      Files.delete(copy);
      group.write(new RowChanges().delete(RowKeys.keyRing("iam-key/7")));
      group.rows.persist();
      group.write(new RowChanges().delete(RowKeys.keyRing("iam-key/8")));
      assertTrue(hasSecret(copy, 8));

      group.rows.vitalRows().erase();

      assertFalse(hasSecret(copy, 8));
      assertTrue(hasSecret(copy, 9));
    }
  }

  private static boolean hasSecret(Path file, int number) throws IOException {
    var stored =
        SampleGroup.stored(
            RowKeys.keyRing("iam-key/" + number), ("secret " + number + ".").getBytes(ISO_8859_1));
    return Files.readString(file, ISO_8859_1).contains(new String(stored, ISO_8859_1));
  }
}
