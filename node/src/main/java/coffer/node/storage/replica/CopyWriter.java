package coffer.node.storage.replica;

import coffer.node.peer.Member;
import coffer.node.storage.BlobWriter;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The writer of one replica of a blob. The caller waits for each stage before the next call. */
sealed interface CopyWriter {

  /** Writes a chunk, and finishes the blob if it is the last. */
  CompletionStage<Void> write(int chunk, byte[] bytes, int length, boolean last);

  /** Makes all {@code chunks} chunks durable. */
  CompletionStage<Void> finish(int chunks);

  /**
   * Deletes what was written, finished or not, but not what the node has fetched from others
   * meanwhile.
   */
  void abandon();

  /** Whether its node is far behind with the chunks of all blobs together. */
  boolean backlogged();

  /** A replica on this node's disk. */
  record Local(BlobWriter blob) implements CopyWriter {
    @Override
    public CompletionStage<Void> write(int chunk, byte[] bytes, int length, boolean last) {
      var appended = blob.append(bytes, length);
      return last ? ended(appended.thenCompose(nothing -> blob.finish())) : appended;
    }

    @Override
    public CompletionStage<Void> finish(int chunks) {
      return ended(blob.finish());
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
    public boolean backlogged() {
      return false;
    }
  }

  /** A replica on another node. */
  record Remote(ChunkCalls calls, Member member, String blobId, OptionalLong storedBytes)
      implements CopyWriter {
    @Override
    public CompletionStage<Void> write(int chunk, byte[] bytes, int length, boolean last) {
      return calls.write(member, blobId, chunk, bytes, length, storedBytes, last);
    }

    @Override
    public CompletionStage<Void> finish(int chunks) {
      return calls.finish(member, blobId, chunks);
    }

    @Override
    public void abandon() {
      calls.abandon(member, blobId);
    }

    @Override
    public boolean backlogged() {
      return calls.backlogged(member);
    }
  }
}
