package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that deleted blobs leave the files that they share with others. */
final class ErasedBlobsTest {
  @TempDir Path folder;

  @Test
  void deletedBlobsLeaveJournalSpareAndTables() throws Exception {
    var blobs = new ArrayList<BlobId>();
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      IntStream.range(0, 10).forEach(seed -> blobs.add(write(store, seed)));
    }
    // A start moves the journal to a table, and keeps its file as the spare.
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      blobs.add(write(store, 10));
      store.delete(List.of(blobs.get(0), blobs.get(10)));
      assertTrue(store.eraseDeleted());
      assertFalse(isInAFile(0));
      assertFalse(isInAFile(10));

      store.delete(List.of(blobs.get(1)));
      assertTrue(isInAFile(1), "an ordinary compaction leaves a table that is mostly live");
      assertTrue(store.eraseDeleted());
      assertFalse(isInAFile(1));
    }
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      IntStream.range(2, 10)
          .forEach(seed -> assertArrayEquals(bytes(seed), store.read(blobs.get(seed), 0)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damagedTableGoesOnceItsDamagedBlobIsDeletedOrRepaired(boolean repaired) throws IOException {
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      StoreFolders.await(() -> store.catalogue().complete());
      var blobs = IntStream.range(0, 5).mapToObj(seed -> write(store, seed)).toList();
      assertTrue(store.eraseDeleted());
      var table = store.use(db -> PackedTables.filesOf(db, 1)).getFirst();
      var wanted = new String(bytes(2), StandardCharsets.ISO_8859_1);
      int offset = Files.readString(table, StandardCharsets.ISO_8859_1).indexOf(wanted);
      try (var file = FileChannel.open(table, StandardOpenOption.WRITE)) {
        file.write(ByteBuffer.allocate(100), offset + 1000);
      }
      store.delete(List.of(blobs.getFirst()));
      assertFalse(store.eraseDeleted());
      assertEquals(
          Kind.DAMAGED,
          assertThrows(ChunkStoreException.class, () -> store.read(blobs.get(2), 0)).kind());

      if (repaired) {
        var again = store.begin(blobs.get(2), OptionalLong.of(bytes(2).length), true);
        again.append(bytes(2), bytes(2).length);
        again.finish();
      } else {
        store.delete(List.of(blobs.get(2)));
      }
      assertTrue(store.eraseDeleted());
      StoreFolders.await(() -> Files.notExists(table));
      for (int seed : repaired ? List.of(1, 2, 3, 4) : List.of(1, 3, 4)) {
        assertArrayEquals(bytes(seed), store.read(blobs.get(seed), 0));
      }
      assertEquals(List.of(), store.violations().messages());
    }
  }

  private static BlobId write(ChunkStore store, int seed) {
    var bytes = bytes(seed);
    var length = OptionalLong.of(bytes.length);
    var blob = store.begin(store.newBlobId(length), length, false);
    blob.append(bytes, bytes.length);
    blob.finish();
    return blob.id();
  }

  private static byte[] bytes(int seed) {
    var bytes = new byte[20_000];
    new SplittableRandom(seed).nextBytes(bytes);
    return bytes;
  }

  private boolean isInAFile(int seed) throws IOException {
    var wanted = new String(bytes(seed), 0, 32, StandardCharsets.ISO_8859_1);
    for (var part : List.of("journal", "db")) {
      try (var files = Files.newDirectoryStream(folder.resolve(part))) {
        for (var file : files) {
          if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(wanted)) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
