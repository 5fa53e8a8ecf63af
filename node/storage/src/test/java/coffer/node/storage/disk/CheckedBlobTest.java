package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import coffer.node.storage.Invariant;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test calls the writer of a lane behind the back of its check, as a bug in it would. */
final class CheckedBlobTest {
  private static final int LENGTH = 9000;

  @TempDir Path folder;

  private final List<OpenBlob> lanes = new ArrayList<>();

  private CheckedBlob begin(ChunkStore store, BlobId id, boolean replaces) {
    return new CheckedBlob(
        store,
        check -> {
          lanes.add(
              switch (id.lane()) {
                case PACKED -> new PackedBlob(store, id, 1, check);
                case FILE -> new FileBlob(store, id, OptionalLong.empty(), replaces, check);
                case LARGE -> new LargeBlob(store, id, replaces, check);
              });
          return lanes.getLast();
        });
  }

  @ParameterizedTest
  @EnumSource(Lane.class)
  void pieceWithOtherBytesOnTheDriveIsNotAcknowledgedAndReplacesNothing(Lane lane) {
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      var id = new CataloguedBlobs().write(store, lane, LENGTH);
      var blob = begin(store, id, /* replaces= */ true);
      lanes.getLast().append(new byte[7], 7);
      assertThrows(IllegalStateException.class, blob::finishIfFree);
      assertEquals(List.of(Invariant.WRITE_IS_FLUSHED), store.violations().invariants());
      // The first chunk of a packed piece hides the old one, so CheckedWriter checks that chunk.
      if (lane != Lane.PACKED) {
        assertArrayEquals(new byte[LENGTH], store.readVerified(id, 0));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Lane.class)
  void unfinishedWriterDeletesNoCompletePiece(Lane lane) {
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      var id = new CataloguedBlobs().write(store, lane, LENGTH);
      begin(store, id, /* replaces= */ false).deleteAbandoned();
      assertEquals(List.of(Invariant.ABANDONED_PIECE_IS_OWN), store.violations().invariants());
      assertEquals(1, store.held(id));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FILE", "LARGE"})
  void writerThatOverlookedACompletePieceLeavesItWithoutAnAlarm(Lane lane) {
    try (var store = ChunkStore.open(folder, Clock.systemUTC())) {
      var id = new CataloguedBlobs().write(store, lane, LENGTH);
      var late = store.begin(id, OptionalLong.of(LENGTH), false);
      late.append(new byte[LENGTH], LENGTH);
      late.abandon();
      assertEquals(1, store.held(id));
      assertEquals(List.of(), store.violations().messages());
    }
  }
}
