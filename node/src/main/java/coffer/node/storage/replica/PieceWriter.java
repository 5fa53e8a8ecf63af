package coffer.node.storage.replica;

import coffer.node.peer.Member;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ShardSums;
import coffer.node.storage.disk.LocalBlobs;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The writer of one copy or shard. The caller waits for each stage before the next call. */
public sealed interface PieceWriter {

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

  /** A piece on another node. */
  record Remote(ChunkCalls calls, Member member, String pieceId, OptionalLong storedBytes)
      implements PieceWriter {
    @Override
    public CompletionStage<Void> write(int chunk, byte[] bytes, int length, boolean last) {
      return calls.write(member, pieceId, chunk, bytes, length, storedBytes, last);
    }

    @Override
    public CompletionStage<Void> finish(int chunks) {
      return calls.finish(member, pieceId, chunks);
    }

    @Override
    public CompletionStage<Void> finish(int cells, ShardSums sums) {
      return calls.finish(member, pieceId, cells, sums);
    }

    @Override
    public CompletionStage<Void> writeLast(int cell, byte[] bytes, int length, ShardSums sums) {
      return calls.writeLast(member, pieceId, cell, bytes, length, sums);
    }

    @Override
    public void abandon() {
      calls.abandon(member, pieceId);
    }

    @Override
    public CompletionStage<byte[]> read(int chunk) {
      return calls.readChecked(member, pieceId, chunk);
    }

    @Override
    public boolean backlogged() {
      return calls.backlogged(member);
    }
  }
}
