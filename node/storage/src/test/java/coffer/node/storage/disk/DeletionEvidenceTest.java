package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.BlobId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the chunk store deletes what it was told to, for good, and nothing else. */
final class DeletionEvidenceTest {
  private static final int LENGTH = 20_000;

  @TempDir Path folder;

  /** Of each lane: packed, with a file, with tables. */
  @ParameterizedTest
  @CsvSource({"20000, true", "900000, true", "9000000, false"})
  void writerThatWroteNothingTakesNothingBack(long announced, boolean files) {
    try (var store = open()) {
      var length = OptionalLong.of(announced);
      var blob = write(store, files ? store.newBlobId(length) : FirstReleaseIds.forLength(length));
      store.begin(blob, OptionalLong.of(LENGTH), true).abandon();
      assertEquals(1, store.held(blob), "after a repair whose source failed");
      new IncomingBlob(store, store.begin(blob, OptionalLong.of(LENGTH), false)).abandon();
      assertEquals(1, store.held(blob), "after a late writer whose first chunk was refused");
      store.begin(blob, OptionalLong.of(LENGTH), false).abandon();
      assertEquals(1, store.held(blob), "after a late writer whose first chunk met a fault");
    }
  }

  @Test
  void replacementThatNeverReachedTheJournalKeepsTheEarlierReplica() {
    try (var store = open()) {
      var blob = write(store);
      var replacement = store.begin(blob, OptionalLong.of(LENGTH), true);
      // The journal refuses a record of this length before it writes anything, as it does when it
      // is full.
      var tooLong = new byte[2 * ChunkLayout.CHUNK_BYTES];
      assertThrows(RuntimeException.class, () -> replacement.append(tooLong, tooLong.length));
      replacement.abandon();
      assertEquals(1, store.held(blob));
    }
  }

  @Test
  void deletedBlobsDoNotComeBackFromTheJournal() {
    BlobId kept;
    BlobId again;
    try (var store = open()) {
      kept = write(store);
      again = write(store);
      store.delete(List.of(write(store), again));
      write(store, again);
    }
    for (int start = 0; start < 2; start++) {
      try (var store = open()) {
        assertEquals(Set.of(kept, again), StoreFolders.blobs(store).keySet());
        assertArrayEquals(new byte[LENGTH], store.readVerified(again, 0));
      }
    }
  }

  @Test
  void damagedListOfDeletionsLosesNoBlob() throws IOException {
    Set<BlobId> both;
    try (var store = open()) {
      var deleted = write(store);
      both = Set.of(write(store), deleted);
      store.delete(List.of(deleted));
    }
    Files.write(folder.resolve("deleted/1"), new byte[33]);
    try (var store = open()) {
      assertEquals(both, StoreFolders.blobs(store).keySet());
    }
  }

  private ChunkStore open() {
    return ChunkStore.open(folder, Clock.systemUTC());
  }

  private static BlobId write(ChunkStore store) {
    return write(store, store.newBlobId(OptionalLong.of(LENGTH)));
  }

  private static BlobId write(ChunkStore store, BlobId id) {
    var blob = store.begin(id, OptionalLong.of(LENGTH), false);
    blob.append(new byte[LENGTH], LENGTH);
    blob.finish();
    return id;
  }
}
