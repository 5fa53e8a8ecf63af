package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.Invariant;
import coffer.node.storage.ShardSums;
import java.util.List;
import java.util.function.Function;

/**
 * The last checks of a piece that is being written to a drive: before it is acknowledged, before it
 * replaces another, and before it is deleted as abandoned. It counts the calls that the writer of
 * the piece's lane gets, and compares them with what that writer has done to the drive.
 */
final class CheckedBlob implements OpenBlob {
  private final ChunkStore store;
  private final OpenBlob lane;
  private long appendedBytes;
  private long flushedBytes;

  /** Whether a complete piece with this id can be the work of this writer. */
  private boolean mayBeComplete;

  /**
   * @param lane creates the writer, which must call {@link #flushed} and {@link #deleteAbandoned}
   */
  CheckedBlob(ChunkStore store, Function<CheckedBlob, OpenBlob> lane) {
    this.store = store;
    this.lane = lane.apply(this);
  }

  @Override
  public BlobId id() {
    return lane.id();
  }

  @Override
  public void append(byte[] bytes, int length) {
    // A move or a replay of the journal completes a packed piece that has all its chunks.
    mayBeComplete |= id().lane() == BlobId.Lane.PACKED;
    lane.append(bytes, length);
    appendedBytes += length;
  }

  @Override
  public byte[] reread(int chunk) {
    return lane.reread(chunk);
  }

  @Override
  public void describe(ShardSums sums) {
    lane.describe(sums);
  }

  @Override
  public void finish() {
    mayBeComplete = true;
    lane.finish();
    requireFlushed();
  }

  @Override
  public boolean finishIfFree() {
    mayBeComplete = true;
    boolean finished = lane.finishIfFree();
    if (finished) {
      requireFlushed();
    }
    return finished;
  }

  /**
   * Takes the number of the piece's bytes that the drive has flushed, and fails unless these are
   * all. The writer calls it before it deletes an earlier piece with the same id.
   */
  void flushed(long bytes) {
    flushedBytes = bytes;
    requireFlushed();
  }

  private void requireFlushed() {
    if (flushedBytes != appendedBytes) {
      throw store
          .violations()
          .report(
              Invariant.WRITE_IS_FLUSHED,
              "piece %s would be acknowledged with %d of its %d bytes flushed"
                  .formatted(id(), flushedBytes, appendedBytes));
    }
  }

  @Override
  public void abandon() {
    lane.abandon();
  }

  /** Deletes the piece with this id, unless the drive shows that another writer has stored it. */
  void deleteAbandoned() {
    if (mayBeComplete || store.held(id()) == 0) {
      store.delete(List.of(id()));
    } else {
      var _ =
          store
              .violations()
              .report(
                  Invariant.ABANDONED_PIECE_IS_OWN,
                  "piece " + id() + " is complete, and would be deleted by an unfinished writer");
    }
  }
}
