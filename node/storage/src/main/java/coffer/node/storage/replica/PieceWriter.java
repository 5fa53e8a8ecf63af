package coffer.node.storage.replica;

import coffer.node.storage.BlobWriter;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.LocalBlobs;
import java.util.concurrent.CompletionStage;

/** The writer of one copy or shard. A stage succeeds only if all before it have. */
public sealed interface PieceWriter permits PieceWriter.Local, RemotePiece, AbandonCheck.Watched {

  /** Writes a chunk, and finishes the blob if it is the last. */
  CompletionStage<Void> write(int chunk, byte[] bytes, int length, boolean last);

  /** Makes all {@code chunks} chunks durable. */
  CompletionStage<Void> finish(int chunks);

  /** As {@link #finish(int)}, for a shard. */
  CompletionStage<Void> finish(int cells, ShardSums sums);

  /** Writes the last cell of a shard, and finishes it. */
  CompletionStage<Void> writeLast(int cell, byte[] bytes, int length, ShardSums sums);

  /**
   * Deletes what was written, finished or not, but not what the node has fetched from others
   * meanwhile.
   */
  void abandon();

  /** Reads a chunk or cell of the finished piece, verified by its checksum on disk. */
  CompletionStage<byte[]> read(int chunk);

  /** Whether the next call may be made before the stage of the last one has completed. */
  default boolean takesMore() {
    return false;
  }

  /** Whether its node is far behind with the chunks of all blobs together. */
  boolean backlogged();

  /** A piece on this node's disk. */
  record Local(BlobWriter blob, LocalBlobs local) implements PieceWriter {
    @Override
    public CompletionStage<Void> write(int chunk, byte[] bytes, int length, boolean last) {
      var appended = blob.append(bytes, length);
      return last ? ended(appended.thenCompose(nothing -> blob.finish())) : appended;
    }

    @Override
    public CompletionStage<Void> finish(int chunks) {
      return ended(blob.finish());
    }

    @Override
    public CompletionStage<Void> finish(int cells, ShardSums sums) {
      return ended(blob.finish(sums));
    }

    @Override
    public CompletionStage<Void> writeLast(int cell, byte[] bytes, int length, ShardSums sums) {
      return ended(blob.append(bytes, length).thenCompose(nothing -> blob.finish(sums)));
    }

    /** Abandons the blob when finishing it fails, so that it can be fetched from others. */
    private CompletionStage<Void> ended(CompletionStage<Void> end) {
      return end.whenComplete(
          (nothing, failed) -> {
            if (failed != null) {
              blob.abandon();
            }
          });
    }

    @Override
    public void abandon() {
      blob.abandon();
    }

    @Override
    public CompletionStage<byte[]> read(int chunk) {
      return local.readVerified(blob.blobId(), chunk);
    }

    @Override
    public boolean backlogged() {
      return false;
    }
  }
}
