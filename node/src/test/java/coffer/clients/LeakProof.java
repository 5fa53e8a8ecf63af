package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.reader.StoreReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Shows with an independent reader that a leaked root key, and then a deleted key, open nothing.
 */
final class LeakProof implements AutoCloseable {
  private final StartedServer node;
  private final List<Path> folders;

  private final String keyArn;
  private final EveryKindOfObject objects;
  private final StoreReader leaked;

  /**
   * Fills the store, and gives the reader its root key, a backup and a look at the drives.
   *
   * @param folders all data folders and drives
   */
  LeakProof(StartedServer node, List<Path> folders, Path backup) throws IOException {
    this.node = node;
    this.folders = folders;

    try (var kms = node.kms()) {
      keyArn = kms.createKey().keyMetadata().arn();
    }
    objects = new EveryKindOfObject(node, keyArn);
    run("backup", "--to=" + backup);
    leaked = readerWithCurrentKey();
    leaked.readBackup(backup);
    // After the rotation, the old key opens no log entry.
    leaked.read(folders);
  }

  /** Call after the root key was rotated on every node. */
  void rekeyClosesTheLeak() throws IOException {
    var before = leaked.read(folders);
    assertEquals(objects.lengths().keySet(), before.files().keySet(), "a rotation is not enough");
    // Packed shards divide a segment among files, so these are decrypted only in part.
    var whole = new TreeMap<>(objects.lengths());
    whole.values().removeIf(bytes -> bytes >= 128 << 10 && bytes < 2 << 20);
    whole.forEach((label, bytes) -> assertEquals(bytes, before.bytes().get(label), label));

    run("rekey");

    assertEquals(Map.of(), leaked.read(folders).files());
    objects.writeMore();
    assertEquals(Map.of(), leaked.read(folders).files());
    objects.assertUnchanged();
  }

  /** The reader has the current root key, but no backup. */
  void deletionErasesTheKey(ShiftedClock clock) throws IOException {
    var before = readerWithCurrentKey();
    var stored = new TreeSet<>(objects.lengths().keySet());
    stored.remove("deleted");
    assertEquals(stored, before.read(folders).files().keySet());
    assertNotEquals(Set.of(), before.materialsOf(keyArn));

    long erasures =
        JoinedNodes.await(node, status -> status.erasure() != null).erasure().requested();
    try (var kms = node.kms()) {
      kms.scheduleKeyDeletion(deletion -> deletion.keyId(keyArn).pendingWindowInDays(7));
    }
    clock.set(Duration.ofDays(8));
    run("clock", "confirm");
    JoinedNodes.await(
        node, status -> status.erasure().requested() > erasures && status.erasure().done());

    var after = readerWithCurrentKey();
    assertEquals(objects.notUnderKey(), after.read(folders).files().keySet());
    assertEquals(Set.of(), after.materialsOf(keyArn));
    clock.set(Duration.ZERO);
    run("clock", "confirm");
  }

  private StoreReader readerWithCurrentKey() throws IOException {
    return new StoreReader(new RotatedFolder(node.data()).keyFile());
  }

  private void run(String... command) {
    var words = Stream.concat(Stream.of(command), Stream.of("--data=" + node.data()));
    var printed = Coffer.run(words.toArray(String[]::new));
    assertTrue(printed.endsWith("exit 0"), printed);
  }

  @Override
  public void close() {
    objects.close();
  }
}
