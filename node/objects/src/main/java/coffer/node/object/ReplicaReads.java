package coffer.node.object;

import coffer.kms.envelope.TamperedException;
import coffer.node.index.record.Extent;
import coffer.node.storage.BlobReader;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.stage.StageFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import org.apache.pekko.util.ByteString;

/** The reads of a blob's chunks, each repeated in other ways until its bytes are authentic. */
final class ReplicaReads {
  private final Extent extent;
  private final BlobReader blob;
  private final Decryption decryption;
  private final StoredRange wanted;
  private final CiphertextBuffers buffers;
  private final IntConsumer lost;

  /** The decryption of a chunk. */
  @FunctionalInterface
  interface Decryption {
    ByteString open(byte[] stored, int chunk) throws TamperedException;
  }

  /** A chunk that is not authenticated yet. */
  record Chunk(int number, BlobReader.Reading reading) {}

  /**
   * @param wanted the part of the blob that is going to be read
   * @param lost receives the numbers of chunks that cannot be had in any way
   */
  ReplicaReads(
      Extent extent,
      BlobReader blob,
      StoredRange wanted,
      CiphertextBuffers buffers,
      Decryption decryption,
      IntConsumer lost) {
    this.lost = lost;
    this.extent = extent;
    this.blob = blob;
    this.wanted = wanted;
    this.buffers = buffers;
    this.decryption = decryption;
  }

  CompletionStage<Chunk> read(int chunk) {
    return chunk(chunk, blob.read(chunk, wanted));
  }

  private CompletionStage<Chunk> chunk(int number, CompletionStage<BlobReader.Reading> read) {
    return read.whenComplete(
            (reading, failed) -> {
              if (failed != null && StorageFailures.isLost(StageFailure.cause(failed))) {
                lost.accept(number);
              }
            })
        .thenApply(reading -> new Chunk(number, reading));
  }

  /** Decrypts a chunk; reads it in other ways when its bytes are not authentic. */
  CompletionStage<ByteString> open(Chunk chunk) {
    ByteString plain;
    try {
      plain = decryption.open(chunk.reading.bytes(), chunk.number);
    } catch (TamperedException tampered) {
      return chunk(chunk.number, chunk.reading.another())
          .exceptionallyCompose(
              failed ->
                  CompletableFuture.failedFuture(
                      StorageFailures.isLost(StageFailure.cause(failed))
                          ? StreamReader.damaged(extent, tampered)
                          : failed))
          .thenCompose(this::open);
    }
    buffers.give(chunk.reading.bytes());
    chunk.reading.proved();
    return CompletableFuture.completedFuture(plain);
  }
}
