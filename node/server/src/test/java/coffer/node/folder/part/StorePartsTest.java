package coffer.node.folder.part;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.peer.placement.GroupDirectory;
import coffer.vital.VitalFile;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StorePartsTest {
  private static final List<String> CONTENT =
      List.of(
          "root-key.check",
          "audit.log",
          "raft/peer",
          "raft/a.formed",
          "raft/b.formed",
          "raft/a.mark",
          "raft/b.mark",
          "chunks/watermark",
          "chunks/journal/watermark",
          "index/region/CURRENT",
          "index/zone/CURRENT",
          "chunks/db/CURRENT");

  @TempDir Path temporary;
  private Path data;

  @BeforeEach
  void fill() throws IOException {
    data = earlierRelease("data");
  }

  /** A folder that has been served, without records. */
  private Path earlierRelease(String name) throws IOException {
    var folder = temporary.resolve(name);
    DataFolder.open(folder, "zone").close();
    for (var file : CONTENT) {
      Files.createDirectories(folder.resolve(file).getParent());
      Files.createFile(folder.resolve(file));
    }
    return folder;
  }

  private static RootKey key(int filler) {
    var bytes = new byte[RootKey.BYTES];
    Arrays.fill(bytes, (byte) filler);
    return RootKey.copyOf(bytes);
  }

  private static StoreParts look(Path folder) {
    return StoreParts.of(
        DataFolder.openUnlocked(folder), new RootKeySource.GeneratedFile(), Clock.systemUTC());
  }

  private static StoreParts started(Path folder) {
    var parts = look(folder);
    assertEquals(List.of(), parts.flaws());
    parts.require(key(1));
    parts.opened(Part.LOG, Part.INDEX, Part.CHUNKS);
    return parts;
  }

  private static void run(Path folder) throws IOException {
    started(folder).advance();
  }

  private static Path record(Path folder, Part part) {
    return part.in(folder).resolve(PartRecord.FILE);
  }

  private void assertFlaw(Class<? extends Flaw> kind, Part part) {
    var parts = look(data);
    var flaws = parts.flaws();
    assertEquals(List.of(kind), flaws.stream().map(Object::getClass).toList());
    assertEquals(part, flaws.getFirst().part());
    var message = String.valueOf(parts.refusal(flaws).getMessage());
    assertTrue(message.startsWith(part.in(data) + " ("), message);
  }

  @Test
  void thirdGroupDoesNotHideTheLossOfWatermark() throws IOException {
    Files.createFile(data.resolve("raft/c.mark"));
    Files.createFile(data.resolve("raft/c.formed"));
    run(data);
    Files.delete(data.resolve("raft/a.mark"));
    assertFlaw(Flaw.Missing.class, Part.LOG);
  }

  @Test
  void logOfTheObjectsDoesNotStandInForThatOfTheRegion() throws IOException {
    var objects = RaftFolder.groupId(GroupDirectory.OBJECTS).getUuid();
    Files.createFile(data.resolve("raft/" + objects + ".mark"));
    Files.createFile(data.resolve("raft/" + objects + ".formed"));
    run(data);
    Files.delete(data.resolve("raft/a.formed"));
    assertFlaw(Flaw.Missing.class, Part.LOG);
  }

  @Test
  void folderOfEarlierReleaseGainsRecords() throws IOException {
    run(data);
    for (var part : Part.values()) {
      assertEquals(4, PartRecord.in(part.in(data)).orElseThrow().parts().size(), part.name());
    }
    run(data);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "INDEX", "CHUNKS"})
  void missingAndEmptyPartsAreFound(Part part) throws IOException {
    run(data);
    PartFiles.empty(part.in(data));
    assertFlaw(Flaw.Missing.class, part);
    DataFolder.delete(part.in(data));
    assertFlaw(Flaw.Missing.class, part);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "INDEX"})
  void missingPartOfEarlierReleaseIsFound(Part part) {
    DataFolder.delete(part.in(data));
    assertFlaw(Flaw.Missing.class, part);
  }

  @Test
  void onlyTheIndexKnowsWhetherEarlierReleaseHadChunks() throws IOException {
    assertFalse(look(data).mayLackChunks());
    DataFolder.delete(Part.CHUNKS.in(data));
    assertTrue(look(data).mayLackChunks());
    assertEquals(List.of(), look(data).flaws());
  }

  @Test
  void missingRootKeyIsFound() throws IOException {
    Files.delete(data.resolve("root-key.check"));
    assertFlaw(Flaw.Missing.class, Part.KEYS);
  }

  @Test
  void rootKeyOfAnotherStoreIsRefused() throws IOException {
    run(data);
    assertThrows(StartException.class, () -> look(data).require(key(2)));
  }

  @ParameterizedTest
  @EnumSource
  void copyFromBeforeTheLastAdvanceIsOlder(Part part) throws IOException {
    var parts = started(data);
    parts.advance();
    var copy = Files.readAllBytes(record(data, part));
    parts.advance();
    Files.write(record(data, part), copy);
    assertFlaw(Flaw.Older.class, part);
  }

  @Test
  void partOfCopyThatHasRunAsOftenIsFound() throws IOException {
    run(data);
    var copy = earlierRelease("copy");
    Files.copy(
        data.resolve("identity"), copy.resolve("identity"), StandardCopyOption.REPLACE_EXISTING);
    for (var part : Part.values()) {
      Files.copy(record(data, part), record(copy, part));
    }
    run(data);
    run(copy);
    Files.copy(
        record(copy, Part.CHUNKS), record(data, Part.CHUNKS), StandardCopyOption.REPLACE_EXISTING);
    assertFlaw(Flaw.Older.class, Part.CHUNKS);
  }

  @ParameterizedTest
  @EnumSource
  void partOfAnotherStoreIsFound(Part part) throws IOException {
    var other = earlierRelease("other");
    run(other);
    Files.copy(record(other, part), record(data, part));
    assertFlaw(Flaw.Foreign.class, part);
  }

  @Test
  void partWithoutReadableRecordIsFound() throws IOException {
    run(data);
    Files.write(record(data, Part.INDEX), new byte[700]);
    run(data);
    Files.delete(record(data, Part.INDEX));
    run(data);
    VitalFile.unprotect(record(data, Part.INDEX));
    Files.write(record(data, Part.INDEX), new byte[700]);
    assertFlaw(Flaw.Damaged.class, Part.INDEX);
    Files.delete(record(data, Part.INDEX));
    assertFlaw(Flaw.Unrecorded.class, Part.INDEX);
  }

  /** A folder in place of the record fails its write, as a crash at that moment would end it. */
  @ParameterizedTest
  @EnumSource
  void crashesBetweenRecordsLeaveNoFlaw(Part part) throws IOException {
    run(data);
    var file = record(data, part);
    var aside = temporary.resolve("aside");
    for (int crash = 0; crash < 4; crash++) {
      var parts = started(data);
      Files.move(file, aside);
      Files.createDirectory(file);
      assertThrows(IOException.class, parts::advance);
      assertThrows(IOException.class, parts::advance);
      Files.delete(file);
      Files.move(aside, file);
    }
    run(data);
  }

  @Test
  void mountPointOfDiskThatHasGoneGetsNoRecord() throws IOException {
    var parts = started(data);
    parts.advance();
    VitalFile.delete(record(data, Part.CHUNKS));
    assertThrows(IOException.class, parts::advance);
    assertFalse(Files.exists(record(data, Part.CHUNKS)));
  }

  @Test
  void acceptedLossHoldsForOneStart() throws IOException {
    run(data);
    DataFolder.delete(Part.CHUNKS.in(data));
    var parts = look(data);
    parts.require(key(1));
    parts.accept(parts.flaws());
    run(data);
    assertFlaw(Flaw.Missing.class, Part.CHUNKS);
  }

  @Test
  void noNewStoreIsMadeBesideDataOrInPlaceOfKnownOne() throws IOException {
    var empty = temporary.resolve("empty");
    Files.createDirectories(empty.resolve("chunks/lost+found"));
    assertDoesNotThrow(() -> StoreParts.requireStoreOrNew(empty, Optional.empty()));
    var known =
        assertThrows(
            StartException.class, () -> StoreParts.requireStoreOrNew(empty, Optional.of("id")));
    assertTrue(String.valueOf(known.getMessage()).contains("is empty"), known.getMessage());
    VitalFile.delete(data.resolve("identity"));
    assertThrows(StartException.class, () -> StoreParts.requireStoreOrNew(data, Optional.empty()));
  }

  @Test
  void roundsFollowTheLogAndRestWithIt() throws IOException {
    var applied = new long[1];
    try (var rounds = PartRounds.start(started(data), () -> applied[0], new Workers())) {
      var first = PartRecord.in(data).orElseThrow().round();
      rounds.advanceIfDue();
      assertEquals(first, PartRecord.in(data).orElseThrow().round());
      applied[0]++;
      rounds.advanceIfDue();
      assertFalse(first.reaches(PartRecord.in(data).orElseThrow().round()));
    }
  }
}
