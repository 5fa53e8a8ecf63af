package coffer.node.storage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The writer of one blob. Calls must not overlap, and take effect in order. */
public interface BlobWriter {

  /** The blob's id, 32 hex digits. An upload's may change until it is finished. */
  String blobId();

  /**
   * Appends the next chunk. Back-pressure: callers wait for the stage before they append many more.
   *
   * @param bytes must not be modified any more
   * @param length {@link BlobStore#CHUNK_BYTES}, or less for the last
   */
  CompletionStage<Void> append(byte[] bytes, int length);

  /**
   * As {@link #append(byte[], int)}, for an array that is to be used again.
   *
   * @param reuse gets the array once nothing reads it any more, which may be after the stage has
   *     completed; perhaps never if anything fails
   */
  default CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    return append(bytes, length).thenRun(() -> reuse.accept(bytes));
  }

  /** Appends the next chunk, and releases it once nothing reads it any more. */
  default CompletionStage<Void> append(SharedArray chunk) {
    return append(chunk.bytes, chunk.length, _ -> chunk.release());
  }

  /**
   * Whether it asks for each chunk's {@link SharedArray#sum}, which the caller may have for less.
   */
  default boolean usesSums() {
    return false;
  }

  /**
   * Reads the bytes of an earlier append back before the blob is finished. Only a file on this node
   * can do that.
   */
  default CompletionStage<byte[]> reread(int chunk) {
    return CompletableFuture.failedFuture(new IllegalArgumentException("not the writer of a file"));
  }

  /** Announces that the next chunk is far off, so that the writer should keep none in memory. */
  default void pause() {}

  /** Completes when every chunk is durable. */
  CompletionStage<Void> finish();

  /**
   * As {@link #finish()}, for a shard; fails unless its chunks have the sum that is given for it.
   */
  default CompletionStage<Void> finish(ShardSums sums) {
    return CompletableFuture.failedFuture(
        new IllegalArgumentException("not the writer of a shard"));
  }

  /**
   * Cancels the blob; what was written is deleted in the background. Once an upload is finished, a
   * row may name it, and only {@link BlobStore#discard} may delete it.
   */
  void abandon();
}
