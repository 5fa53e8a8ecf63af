package coffer.node.storage.disk;

import static coffer.node.storage.disk.StoreFolders.copy;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChunkStoreTest {
  private static final int CHUNK = ChunkLayout.CHUNK_BYTES;
  private static final Clock CLOCK = Clock.systemUTC();

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      ints = {1, 20_000, CHUNK - 1, CHUNK, CHUNK + 1, 7 * CHUNK, 8 * CHUNK + 5, 40 * CHUNK + 77})
  void finishedBlobsAreReadableAfterReopen(int length) {
    var bytes = random(length);
    BlobId blob;
    try (var store = ChunkStore.open(folder, CLOCK)) {
      blob = write(store, bytes);
      assertArrayEquals(bytes, readAll(store, blob, length));
    }
    try (var store = ChunkStore.open(folder, CLOCK)) {
      assertArrayEquals(bytes, readAll(store, blob, length));
      assertEquals(Set.of(blob), StoreFolders.blobs(store).keySet());
    }
  }

  /** An array with the length of the chunk is used, others are not. */
  private static void assertReadInto(ChunkStore store, BlobId blob, byte[] chunk) {
    for (int longer : new int[] {-1, 0, 1}) {
      var array = new byte[chunk.length + longer];
      var read = store.reads().read(blob, 0, ChunkReading.into(() -> array));
      assertArrayEquals(chunk, read);
      assertEquals(longer == 0, read == array);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {20_000, 3 * CHUNK, 40 * CHUNK})
  void deleteRemovesOnlyItsBlob(int length) {
    try (var store = ChunkStore.open(folder, CLOCK)) {
      var deleted = write(store, random(length));
      var kept = write(store, random(length));
      store.delete(List.of(deleted));
      store.delete(List.of(deleted));
      assertEquals(Set.of(kept), StoreFolders.blobs(store).keySet());
      assertEquals(firstChunk(length), store.read(kept, 0).length);
      for (int chunk = 0; chunk * (long) CHUNK < length; chunk++) {
        var number = chunk;
        var missing = assertThrows(ChunkStoreException.class, () -> store.read(deleted, number));
        assertEquals(Kind.MISSING, missing.kind());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3 * CHUNK, 40 * CHUNK})
  void abandonedBlobIsDeleted(int length) throws IOException {
    try (var store = ChunkStore.open(folder, CLOCK)) {
      var blob = begin(store, OptionalLong.of(length));
      for (int chunk = 0; chunk < length / CHUNK - 1; chunk++) {
        blob.append(random(CHUNK), CHUNK);
      }
      blob.abandon();
      assertEquals(Set.of(), StoreFolders.blobs(store).keySet());
      try (var files = Files.list(folder.resolve("pending"))) {
        assertEquals(0, files.count());
      }
    }
  }

  @Test
  void blobDeletedDuringWriteStaysIncomplete() {
    try (var store = ChunkStore.open(folder, CLOCK)) {
      var blob = begin(store, OptionalLong.of(3 * CHUNK));
      blob.append(random(CHUNK), CHUNK);
      store.delete(List.of(blob.id()));
      var missing =
          assertThrows(ChunkStoreException.class, () -> blob.append(random(CHUNK), CHUNK));
      assertEquals(Kind.MISSING, missing.kind());
      blob.abandon();
      assertEquals(Set.of(), StoreFolders.blobs(store).keySet());
      for (int chunk = 0; chunk < 3; chunk++) {
        var number = chunk;
        assertThrows(ChunkStoreException.class, () -> store.read(blob.id(), number));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {20_000, 3 * CHUNK, 32 * CHUNK, 40 * CHUNK + 5})
  void onlyCompleteBlobsAreHeld(int length) {
    try (var store = ChunkStore.open(folder, CLOCK)) {
      int chunks = ChunkLayout.chunksFor(length);
      var blob = begin(store, OptionalLong.of(length));
      for (int chunk = 0; chunk < chunks; chunk++) {
        assertEquals(0, store.held(blob.id()));
        blob.append(random(CHUNK), Math.min(CHUNK, length - chunk * CHUNK));
      }
      blob.finish();
      assertEquals(chunks, store.held(blob.id()));
      assertEquals(Map.of(blob.id(), chunks), StoreFolders.blobs(store));
      store.delete(List.of(blob.id()));
      assertEquals(0, store.held(blob.id()));
      assertEquals(Map.of(), StoreFolders.blobs(store));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {20_000, 3 * CHUNK, 40 * CHUNK + 5})
  void blobCanBeReplaced(int length) {
    var bytes = random(length);
    try (var store = ChunkStore.open(folder, CLOCK)) {
      var blob = write(store, random(length));
      for (boolean abandoned : new boolean[] {true, false}) {
        var anew = store.begin(blob, OptionalLong.of(length), true);
        for (int from = 0; from < length; from += CHUNK) {
          var chunk = Arrays.copyOfRange(bytes, from, Math.min(length, from + CHUNK));
          anew.append(chunk, chunk.length);
        }
        if (abandoned && blob.lane() == Lane.LARGE) {
          anew.abandon();
          assertEquals(ChunkLayout.chunksFor(length), store.held(blob));
        } else {
          anew.finish();
        }
      }
      assertArrayEquals(bytes, readAll(store, blob, length));
      assertArrayEquals(store.read(blob, 0), store.readVerified(blob, 0));
      assertReadInto(store, blob, store.read(blob, 0));
      assertEquals(ChunkLayout.chunksFor(length), store.held(blob));
    }
  }

  @Test
  void incompleteBlobIsListedAfterCrash() throws IOException {
    var copy = folder.resolve("copy");
    BlobId blob;
    BlobId table;
    try (var store = ChunkStore.open(folder.resolve("a"), CLOCK)) {
      var small = begin(store, OptionalLong.of(3 * CHUNK));
      small.append(random(CHUNK), CHUNK);
      var large = begin(store, OptionalLong.of(100 * CHUNK));
      for (int chunk = 0; chunk < 33; chunk++) {
        large.append(random(CHUNK), CHUNK);
      }
      blob = small.id();
      table = large.id();
      copy(folder.resolve("a"), copy);
      large.abandon();
    }
    try (var store = ChunkStore.open(copy, CLOCK)) {
      assertEquals(Set.of(blob, table), StoreFolders.blobs(store).keySet());
    }
  }

  @Test
  void finishedBlobsSurviveKill() throws IOException {
    var copy = folder.resolve("copy");
    var small = random(100_000);
    var large = random(9 * CHUNK);
    BlobId blob;
    BlobId table;
    try (var store = ChunkStore.open(folder.resolve("a"), CLOCK)) {
      blob = write(store, small);
      table = write(store, large);
      copy(folder.resolve("a"), copy);
    }
    try (var store = ChunkStore.open(copy, CLOCK)) {
      assertArrayEquals(small, readAll(store, blob, small.length));
      assertArrayEquals(large, readAll(store, table, large.length));
    }
  }

  /**
   * RocksDB trusts the content of its blocks: without verifying checksums, the damage would crash
   * the process.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 128, 255})
  void overwrittenTableIsReportedAsDamaged(int value) throws IOException {
    try (var store = ChunkStore.open(folder, CLOCK)) {
      var blob = write(store, random(9 * CHUNK));
      var bytes = new byte[8 * CHUNK];
      Arrays.fill(bytes, (byte) value);
      overwrite(table(), bytes, 0);
      for (int chunk = 0; chunk < 7; chunk++) {
        var number = chunk;
        var damaged = assertThrows(ChunkStoreException.class, () -> store.read(blob, number));
        assertEquals(Kind.DAMAGED, damaged.kind());
      }
    }
  }

  /** The search for damage must not get data from the cache. */
  @Test
  void verifiedReadsBypassCache() throws IOException {
    try (var store = ChunkStore.open(folder, CLOCK)) {
      var blob = write(store, random(9 * CHUNK));
      store.reads().read(blob, 0, ChunkReading.VERIFIED);
      damage(table(), CHUNK / 2);
      var damaged =
          assertThrows(
              ChunkStoreException.class, () -> store.reads().read(blob, 0, ChunkReading.VERIFIED));
      assertEquals(Kind.DAMAGED, damaged.kind());
    }
  }

  @Test
  void callsAfterCloseFail() {
    var store = ChunkStore.open(folder, CLOCK);
    var blob = write(store, random(50_000));
    var open = begin(store, OptionalLong.of(9 * CHUNK));
    open.append(random(CHUNK), CHUNK);
    store.close();
    store.close();
    assertEquals(
        Kind.CLOSED, assertThrows(ChunkStoreException.class, () -> store.read(blob, 0)).kind());
    assertEquals(Kind.CLOSED, assertThrows(ChunkStoreException.class, open::finish).kind());
    open.abandon();
    assertArrayEquals(new String[0], folder.resolve("pending").toFile().list());
  }

  private Path table() throws IOException {
    try (var files = Files.list(folder.resolve("db"))) {
      return files.filter(file -> file.toString().endsWith(".sst")).findAny().orElseThrow();
    }
  }

  private static OpenBlob begin(ChunkStore store, OptionalLong length) {
    return store.begin(FirstReleaseIds.forLength(length), length, false);
  }

  private static BlobId write(ChunkStore store, byte[] bytes) {
    var blob = begin(store, OptionalLong.of(bytes.length));
    for (int from = 0; from < bytes.length; from += CHUNK) {
      var chunk = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + CHUNK));
      blob.append(chunk, chunk.length);
    }
    blob.finish();
    return blob.id();
  }

  private static byte[] readAll(ChunkStore store, BlobId blob, int length) {
    var all = new byte[length];
    for (int from = 0; from < length; from += CHUNK) {
      var chunk = store.read(blob, from / CHUNK);
      System.arraycopy(chunk, 0, all, from, chunk.length);
    }
    return all;
  }

  private static int firstChunk(int length) {
    return Math.min(length, CHUNK);
  }

  private static byte[] random(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static void damage(Path file, long position) throws IOException {
    overwrite(file, random(64), position);
  }

  private static void overwrite(Path file, byte[] bytes, long position) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(bytes), position);
    }
  }
}
