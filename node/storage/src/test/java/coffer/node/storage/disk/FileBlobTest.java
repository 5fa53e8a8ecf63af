package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blobs with files of their own in a chunk store, beside those in tables. */
final class FileBlobTest {
  private static final int CHUNK = ChunkLayout.CHUNK_BYTES;

  @TempDir Path folder;

  @Test
  void lengthSelectsFile() {
    assertEquals(Lane.PACKED, BlobId.laneFor(OptionalLong.of((512 << 10) - 1)));
    assertEquals(Lane.FILE, BlobId.laneFor(OptionalLong.of(512 << 10)));
    assertEquals(Lane.FILE, BlobId.laneFor(OptionalLong.empty()));
  }

  @Test
  void storeWithAllKindsOfBlobsOpens() throws IOException {
    var killed = folder.resolve("killed");
    Map<BlobId, Integer> blobs;
    var lengths = new int[] {20_000, 20_000, 9 * CHUNK, 9 * CHUNK + 5};
    var written = new BlobId[lengths.length];
    try (var store = ChunkStore.open(folder.resolve("a"), Clock.systemUTC())) {
      for (int at = 0; at < lengths.length; at++) {
        written[at] = write(store, lengths[at], at % 2 == 1);
      }
      blobs = StoreFolders.blobs(store);
      StoreFolders.copy(folder.resolve("a"), killed);
    }
    assertEquals(Map.of(written[0], 1, written[1], 1, written[2], 9, written[3], 10), blobs);
    try (var store = ChunkStore.open(killed, Clock.systemUTC())) {
      assertEquals(blobs, StoreFolders.blobs(store));
      for (int at = 0; at < lengths.length; at++) {
        assertHas(store, written[at], lengths[at]);
      }
      store.delete(List.of(written));
      assertEquals(Map.of(), StoreFolders.blobs(store));
    }
  }

  @Test
  void unfinishedBlobLeavesNothing() throws IOException {
    try (var store = open()) {
      var length = OptionalLong.of(3 * CHUNK);
      var blob = store.begin(store.newBlobId(length), length, false);
      blob.append(random(CHUNK), CHUNK);
      assertEquals(Map.of(), StoreFolders.blobs(store));
      assertEquals(0, store.held(blob.id()));
      assertEquals(Kind.MISSING, failure(() -> store.read(blob.id(), 0)));
      blob.abandon();
      assertEquals(Map.of(), StoreFolders.blobs(store));
      try (var files = Files.list(folder.resolve("blobs/new"))) {
        assertEquals(0, files.filter(file -> file.toFile().length() > 0).count());
      }
    }
  }

  @Test
  void abandonedReplacementKeepsReplica() {
    try (var store = open()) {
      var blob = write(store, 2 * CHUNK, true);
      var anew = store.begin(blob, OptionalLong.of(2 * CHUNK), true);
      anew.append(new byte[CHUNK], CHUNK);
      anew.abandon();
      assertHas(store, blob, 2 * CHUNK);
    }
  }

  @Test
  void callsAfterCloseFail() throws IOException {
    var store = open();
    var blob = write(store, CHUNK, true);
    var unfinished =
        store.begin(store.newBlobId(OptionalLong.empty()), OptionalLong.empty(), false);
    unfinished.append(new byte[9], 9);
    store.close();
    assertEquals(Kind.CLOSED, failure(() -> store.read(blob, 0)));
    assertEquals(Kind.CLOSED, failure(unfinished::finish));
    unfinished.abandon();
    assertTrue(
        Folders.list(folder.resolve("blobs/new")).stream()
            .allMatch(file -> file.toFile().length() == 0));
  }

  private static Kind failure(org.junit.jupiter.api.function.Executable call) {
    return assertThrows(ChunkStoreException.class, call).kind();
  }

  private ChunkStore open() {
    return ChunkStore.open(folder, Clock.systemUTC());
  }

  private static BlobId write(ChunkStore store, int length, boolean files) {
    var bytes = random(length);
    var storedBytes = OptionalLong.of(length);
    // Short blobs of unknown length have files too.
    var id = files ? store.newBlobId(OptionalLong.empty()) : FirstReleaseIds.forLength(storedBytes);
    var blob = store.begin(id, storedBytes, false);
    for (int from = 0; from < length; from += CHUNK) {
      blob.append(Arrays.copyOfRange(bytes, from, from + CHUNK), Math.min(CHUNK, length - from));
    }
    blob.finish();
    return id;
  }

  private static void assertHas(ChunkStore store, BlobId blob, int length) {
    var bytes = random(length);
    assertEquals(ChunkLayout.chunksFor(length), store.held(blob));
    for (int from = 0; from < length; from += CHUNK) {
      var expected = Arrays.copyOfRange(bytes, from, Math.min(length, from + CHUNK));
      assertArrayEquals(expected, store.read(blob, from / CHUNK));
      assertArrayEquals(expected, store.readVerified(blob, from / CHUNK));
    }
  }

  private static byte[] random(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }
}
