package coffer.node.object;

import coffer.kms.envelope.TamperedException;
import coffer.kms.stage.StageFailure;
import coffer.node.index.record.Extent;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.StorageFailures;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a blob's chunks, each from the first replica that has authentic bytes. The replica
 * that served a chunk is preferred for the next.
 */
final class ReplicaReads {
  private final Extent extent;
  private final BlobReader blob;
  private final Decryption decryption;
  private final long storedBytes;
  private final CiphertextBuffers buffers;
  private final IntConsumer lost;
  private final AtomicReference<@Nullable Ahead> ahead = new AtomicReference<>();
  private volatile int preferred;

  /** A read that was started before anybody asked for it. */
  private record Ahead(int chunk, CompletionStage<Chunk> read) {}

  /** The decryption of a chunk. */
  @FunctionalInterface
  interface Decryption {
    ByteString open(byte[] stored, int chunk) throws TamperedException;
  }

  /**
   * A chunk as read from a replica.
   *
   * @param tried number of replicas tried so far
   * @param unreached whether one of them was unavailable
   */
  record Chunk(int number, byte[] stored, int copy, int tried, boolean unreached) {}

  /**
   * @param storedBytes length of the blob
   * @param lost receives the numbers of chunks that are missing or damaged on all replicas
   */
  ReplicaReads(
      Extent extent,
      BlobReader blob,
      long storedBytes,
      CiphertextBuffers buffers,
      Decryption decryption,
      IntConsumer lost) {
    this.lost = lost;
    this.extent = extent;
    this.blob = blob;
    this.storedBytes = storedBytes;
    this.buffers = buffers;
    this.decryption = decryption;
  }

  /** Reads a chunk from the first replica that returns it. */
  CompletionStage<Chunk> read(int chunk) {
    var started = ahead.getAndSet(null);
    return started != null && started.chunk == chunk
        ? started.read
        : read(chunk, preferred, 1, false);
  }

  /** Starts the read of the chunk that {@link #read} is asked for next. */
  void readAhead(int chunk) {
    ahead.set(new Ahead(chunk, read(chunk, preferred, 1, false)));
  }

  private CompletionStage<Chunk> read(int chunk, int copy, int tried, boolean unreached) {
    int length = length(chunk);
    return blob.read(chunk, copy, new ReadTarget(length, () -> buffers.take(length)))
        .thenApply(stored -> new Chunk(chunk, stored, copy, tried, unreached))
        .exceptionallyCompose(
            failed -> {
              var cause = StageFailure.cause(failed);
              boolean busy =
                  cause instanceof StoreException failure && failure.failure() != Failure.INTERNAL;
              if (tried < blob.copies()) {
                return read(chunk, next(copy), tried + 1, unreached || busy);
              }
              if (unreached && !busy) {
                return CompletableFuture.failedFuture(new StoreException(Failure.UNAVAILABLE));
              }
              if (StorageFailures.isLost(cause)) {
                lost.accept(chunk);
              }
              return CompletableFuture.failedFuture(cause);
            });
  }

  /** Decrypts a chunk; tries other replicas when its bytes are not authentic. */
  CompletionStage<ByteString> open(Chunk chunk) {
    ByteString plain;
    try {
      plain = decryption.open(chunk.stored, chunk.number);
    } catch (TamperedException tampered) {
      blob.damaged(chunk.copy);
      if (chunk.tried < blob.copies()) {
        return read(chunk.number, next(chunk.copy), chunk.tried + 1, chunk.unreached)
            .thenCompose(this::open);
      }
      if (chunk.unreached) {
        return CompletableFuture.failedFuture(new StoreException(Failure.UNAVAILABLE));
      }
      lost.accept(chunk.number);
      return CompletableFuture.failedFuture(StreamReader.damaged(extent, tampered));
    }
    buffers.give(chunk.stored);
    if (preferred != chunk.copy) {
      preferred = chunk.copy;
    }
    blob.proved(chunk.copy);
    return CompletableFuture.completedFuture(plain);
  }

  /** Releases a chunk that will not be decrypted. */
  void unused(Chunk chunk) {
    buffers.give(chunk.stored);
  }

  private int length(int chunk) {
    long left = storedBytes - (long) chunk * BlobStore.CHUNK_BYTES;
    return Math.clamp(left, 0, BlobStore.CHUNK_BYTES);
  }

  private int next(int copy) {
    return (copy + 1) % blob.copies();
  }
}
