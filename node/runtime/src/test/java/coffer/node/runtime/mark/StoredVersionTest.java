package coffer.node.runtime.mark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StoredVersionTest {
  private static final int KEY_FILE_BYTES = 33;
  private static final int SLOTS_BYTES = TwoSlotFile.SLOT_BYTES + 40;

  @TempDir Path folder;

  /** Writes a file of each type in the current version. */
  private static final Map<StoredVersion, String> FILES =
      Map.ofEntries(
          Map.entry(StoredVersion.IDENTITY, "identity"),
          Map.entry(StoredVersion.PLACE, "cluster"),
          Map.entry(StoredVersion.PEERS, "peers"),
          Map.entry(StoredVersion.CLOCK, "clock"),
          Map.entry(StoredVersion.ROOT_KEY, "root-key"),
          Map.entry(StoredVersion.SEALED_ROOT_KEY, "root-key.sealed"),
          Map.entry(StoredVersion.WRAPPED_ROOT_KEY, "root-key.wrapped"),
          Map.entry(StoredVersion.ROOT_KEY_CHECK, "root-key.check"),
          Map.entry(StoredVersion.CERTIFIED_KEYS, "tls/ca.key"),
          Map.entry(StoredVersion.LOG, "raft/5c0f/current/log_inprogress_0"),
          Map.entry(StoredVersion.LOG_MARK, "raft/5c0f.mark"),
          Map.entry(StoredVersion.CHUNKS, "chunks/format"),
          Map.entry(StoredVersion.CHUNKS_MARK, "chunks/watermark"),
          Map.entry(StoredVersion.JOURNAL_MARK, "chunks/journal/watermark"));

  @BeforeEach
  void writeAll() throws IOException {
    for (var mark : StoredVersion.values()) {
      write(mark, mark.known());
    }
  }

  private Path file(StoredVersion mark) {
    return folder.resolve(FILES.getOrDefault(mark, mark.files()));
  }

  private void write(StoredVersion mark, int version) throws IOException {
    Files.createDirectories(file(mark).getParent());
    Files.write(file(mark), content(mark, version));
  }

  private static byte[] content(StoredVersion mark, int version) {
    return switch (mark) {
      case IDENTITY, PLACE, DRIVES, FENCED, WRAPPED_CREDENTIALS, EXPOSED ->
          text("node=0\nversion=" + version + "\nzone=z\n# check=0\n");
      case PEERS -> text("node.0=a b c\n".repeat(1000) + "version=" + version + "\n# check=0\n");
      case ROOT_KEY, SEALED_ROOT_KEY, WRAPPED_ROOT_KEY, ROOT_KEY_CHECK, CERTIFIED_KEYS ->
          key(version);
      case LOG -> text("RaftLog" + version + "\u0007");
      case CHUNKS -> text(version + "\n");
      case CLOCK,
          LOG_MARK,
          CHUNKS_MARK,
          JOURNAL_MARK,
          KEYS_PART,
          LOG_PART,
          INDEX_PART,
          CHUNKS_PART ->
          slots(version, version);
    };
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static byte[] key(int version) {
    var bytes = new byte[KEY_FILE_BYTES];
    Arrays.fill(bytes, (byte) 0x5a);
    bytes[0] = (byte) version;
    return bytes;
  }

  private static byte[] slots(int first, int second) {
    var bytes = new byte[SLOTS_BYTES];
    bytes[0] = (byte) first;
    bytes[TwoSlotFile.SLOT_BYTES] = (byte) second;
    return bytes;
  }

  @Test
  void currentVersionsAreAccepted() {
    assertDoesNotThrow(() -> StoredVersion.requireKnown(folder));
    assertDoesNotThrow(() -> StoredVersion.requireKnown(folder.resolve("none")));
  }

  @ParameterizedTest
  @EnumSource
  void laterVersionErrorNamesBothVersions(StoredVersion mark) throws IOException {
    int later = mark.known() + 1;
    write(mark, later);
    var refused =
        assertThrows(LaterVersionException.class, () -> StoredVersion.requireKnown(folder));
    var said = String.valueOf(refused.getMessage());
    assertTrue(said.contains(file(mark) + " has format version " + later + ","), said);
    assertTrue(said.contains("supports version " + mark.known() + " at most"), said);
    assertArrayEquals(content(mark, later), Files.readAllBytes(file(mark)));
  }

  @Test
  void laterVersionInOneSlotIsRejected() throws IOException {
    Files.write(file(StoredVersion.LOG_MARK), slots(2, 1));
    assertThrows(LaterVersionException.class, () -> StoredVersion.requireKnown(folder));
    Files.write(file(StoredVersion.LOG_MARK), slots(1, 2));
    assertThrows(LaterVersionException.class, () -> StoredVersion.requireKnown(folder));
  }

  @Test
  void damageIsNotReportedAsLaterVersion() throws IOException {
    // One flipped bit in one of the two slots.
    Files.write(file(StoredVersion.LOG_MARK), slots(1 | 1 << 6, 1));
    Files.write(file(StoredVersion.CHUNKS_MARK), new byte[0]);
    Files.write(file(StoredVersion.CHUNKS), new byte[0]);
    Files.write(file(StoredVersion.LOG), new byte[100]);
    Files.write(file(StoredVersion.IDENTITY), text("version=?"));
    // A file supplied by the operator, in another format.
    Files.write(file(StoredVersion.ROOT_KEY), Arrays.copyOf(key(200), KEY_FILE_BYTES - 1));
    assertDoesNotThrow(() -> StoredVersion.requireKnown(folder));
  }
}
