package coffer.node.index.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.mac.AesCmac;
import coffer.node.index.database.EntryGuard.Readers;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that log entries hide their changes, and are applied only if they are unmodified. */
final class EntryGuardTest {
  private static final byte[] KEY = "a key, as a root key derives one".getBytes(ISO_8859_1);
  private static final byte[] NEW_KEY = "the key of the root key after it".getBytes(ISO_8859_1);
  private static final EntryCipher CIPHER = cipher(KEY);
  private static final String CONTENT = "confidential";

  @TempDir Path folder;

  private static EntryCipher cipher(byte[]... keys) {
    return new EntryCipher(List.of(keys), () -> 0, keys[0]);
  }

  private static byte[] value(int number) {
    return (CONTENT + number).getBytes(ISO_8859_1);
  }

  private static RowChanges change(int number) {
    return new RowChanges().put(RowKeys.keyRing("k" + number), value(number));
  }

  private static boolean shows(byte[] entry) {
    return new String(entry, ISO_8859_1).contains(CONTENT);
  }

  private static void apply(IndexRows rows, byte[] entry) {
    rows.apply(new LogPosition(1, rows.applied().index() + 2), entry);
  }

  private static byte[] write(IndexRows rows, int number) {
    var entry = rows.entry(change(number));
    apply(rows, entry);
    return entry;
  }

  private IndexRows replica(String name, EntryCipher cipher, Readers readers) {
    var rows = new IndexRows(folder.resolve(name));
    rows.entryGuard().inCluster(cipher, () -> readers);
    return rows;
  }

  /** Five entries of a standalone node, as stored in the log. */
  private List<byte[]> written() {
    var entries = new ArrayList<byte[]>();
    try (var rows = new IndexRows(folder.resolve("first"))) {
      rows.chain(CIPHER, true);
      rows.replayed();
      for (int number = 1; number <= 5; number++) {
        entries.add(write(rows, number));
      }
    }
    return entries;
  }

  /** The entry as a standalone node of release 0.5.0 wrote it. */
  private static byte[] ofEarlierRelease(int number) {
    var changes = change(number).encode();
    var before = RowKeys.u64(2L * number - 2);
    var code = new AesCmac(KEY).of(new byte[] {1}, before, changes, 0, changes.length);
    var proof = ByteBuffer.allocate(25).put((byte) 1).put(before).put(code).array();
    return change(number).put(new byte[] {RowKeys.PROOF}, proof).encode();
  }

  private void replay(String name, EntryCipher cipher, List<byte[]> entries) {
    try (var rows = new IndexRows(folder.resolve(name))) {
      rows.chain(cipher, true);
      entries.forEach(entry -> apply(rows, entry));
      assertArrayEquals(value(5), rows.read(view -> view.get(RowKeys.keyRing("k5"))).orElseThrow());
    }
  }

  private void refused(String name, List<byte[]> entries) {
    assertThrows(ForgedRowException.class, () -> replay(name, CIPHER, entries));
  }

  private static List<byte[]> with(List<byte[]> entries, int at, byte[] entry) {
    var changed = new ArrayList<>(entries);
    changed.set(at, entry);
    return changed;
  }

  private static byte[] changed(byte[] entry, int at) {
    var changed = entry.clone();
    changed[at] ^= 1;
    return changed;
  }

  @Test
  void unmodifiedLogIsReplayedAndShowsNothing() {
    var entries = written();
    replay("again", CIPHER, entries);
    assertFalse(entries.stream().anyMatch(EntryGuardTest::shows));
  }

  @Test
  void modifiedLogIsRejected() {
    var entries = written();
    refused("plain", with(entries, 0, change(1).encode()));
    refused("repeated", with(entries, 4, entries.getFirst()));
    refused("changed", with(entries, 4, changed(entries.getLast(), 30)));
    refused("cut", with(entries, 4, new byte[] {2}));
    refused(
        "of a cluster", with(entries, 4, CIPHER.seal(change(5).encode(), EntryCipher.UNLINKED)));
    var shorter = new ArrayList<>(entries);
    shorter.remove(1);
    refused("taken out", shorter);
  }

  @Test
  void logOfAnEarlierReleaseIsReplayedIfUnmodified() {
    var entries = new ArrayList<byte[]>();
    for (int number = 1; number <= 5; number++) {
      entries.add(ofEarlierRelease(number));
    }
    replay("old", CIPHER, entries);
    replay("upgraded", CIPHER, with(entries, 4, written().getLast()));
    refused("changed", with(entries, 4, changed(entries.getLast(), 8)));
    refused("repeated", with(entries, 4, entries.getFirst()));
  }

  @Test
  void groupNeverReturnsToPlainEntries() {
    try (var behind = replica("behind", CIPHER, Readers.PLAIN);
        var leader = replica("leader", CIPHER, Readers.ENCRYPTED)) {
      var plain = write(behind, 1);
      assertArrayEquals(change(1).encode(), plain);
      apply(leader, plain);
      assertTrue(leader.entryGuard().awaitsEncryption());

      apply(behind, write(leader, 2));
      assertFalse(leader.entryGuard().awaitsEncryption());
      assertFalse(shows(write(behind, 3)));
      behind.persist();
    }
    try (var restarted = replica("behind", CIPHER, Readers.UNKNOWN)) {
      assertTrue(restarted.entryGuard().mayPropose());
      assertFalse(shows(write(restarted, 4)));
      restarted.apply(new LogPosition(1, 2), change(1).encode());
      assertThrows(ForgedRowException.class, () -> apply(restarted, change(5).encode()));
    }
  }

  @Test
  void newGroupWaitsForTheListOfMembers() {
    try (var rows = replica("new", CIPHER, Readers.UNKNOWN)) {
      assertFalse(rows.entryGuard().mayPropose());
    }
  }

  @Test
  void rotatedNodeWritesUnderTheKeyThatAllHave() {
    var shared = new AtomicInteger(1);
    var rotated = new EntryCipher(List.of(NEW_KEY, KEY), shared::get, NEW_KEY);
    var changes = change(1).encode();
    assertArrayEquals(changes, CIPHER.changes(rotated.seal(changes, EntryCipher.UNLINKED)));

    shared.set(0);
    var later = rotated.seal(changes, EntryCipher.UNLINKED);
    assertThrows(ForgedRowException.class, () -> CIPHER.changes(later));
  }

  @Test
  void oldKeyNeitherOpensARewrittenEntryNorForgesOne() {
    var rotated = cipher(NEW_KEY, KEY);
    var entries = written();
    var entry = entries.getLast();
    var rewritten = rotated.rewritten(entry, UnaryOperator.identity());

    assertEquals(entry.length, rewritten.length);
    assertArrayEquals(change(5).encode(), cipher(NEW_KEY).changes(rewritten));
    assertThrows(ForgedRowException.class, () -> CIPHER.changes(rewritten));
    assertEquals(OptionalLong.empty(), rotated.predecessor(rewritten));
    assertArrayEquals(rewritten, rotated.rewritten(rewritten, UnaryOperator.identity()));
    assertThrows(ForgedRowException.class, () -> replay("forged", rotated, entries));
  }
}
