package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the log of a standalone node is replayed only if it is unmodified. */
final class EntryChainTest {
  private static final byte[] KEY =
      "a key, as a root key derives one".getBytes(StandardCharsets.US_ASCII);

  @TempDir Path folder;

  private static RowChanges change(int number) {
    return new RowChanges().put(RowKeys.bucket("b" + number), new byte[] {1, (byte) number});
  }

  /** Five entries as stored in the log. */
  private List<byte[]> written() {
    var entries = new ArrayList<byte[]>();
    try (var rows = new IndexRows(folder.resolve("first"))) {
      rows.chain(KEY, true);
      rows.replayed();
      for (int number = 1; number <= 5; number++) {
        var entry = rows.entry(change(number));
        rows.apply(new LogPosition(1, 2L * number), entry);
        entries.add(entry);
      }
    }
    return entries;
  }

  private void replay(String name, List<byte[]> entries) {
    try (var rows = new IndexRows(folder.resolve(name))) {
      rows.chain(KEY, true);
      int number = 0;
      for (var entry : entries) {
        number++;
        rows.apply(new LogPosition(1, 2L * number), entry);
      }
      assertArrayEquals(
          new byte[] {1, 5}, rows.read(view -> view.get(RowKeys.bucket("b5"))).orElseThrow());
    }
  }

  private void refused(String name, List<byte[]> entries) {
    assertThrows(ForgedRowException.class, () -> replay(name, entries));
  }

  @Test
  void unmodifiedLogIsReplayed() {
    replay("again", written());
  }

  @Test
  void modifiedLogIsRejected() {
    var entries = written();
    var last = entries.getLast();
    refused("unproven", with(entries, 2, change(3).encode()));
    refused("repeated", with(entries, 4, entries.getFirst()));
    refused("changed", with(entries, 4, changed(last)));
    var shorter = new ArrayList<>(entries);
    shorter.remove(1);
    refused("taken out", shorter);
  }

  private static List<byte[]> with(List<byte[]> entries, int at, byte[] entry) {
    var changed = new ArrayList<>(entries);
    changed.set(at, entry);
    return changed;
  }

  private static byte[] changed(byte[] entry) {
    var changed = entry.clone();
    changed[4] ^= 1;
    return changed;
  }

  /** Nodes of all releases read it when a standalone node becomes part of a cluster. */
  @Test
  void chainProofIsCompatibleWithAllReleases() {
    var changes = RowChanges.decode(written().getFirst());
    assertEquals(2, changes.rows().size());
    assertEquals(RowKeys.PROOF, changes.rows().lastKey()[0]);
  }
}
