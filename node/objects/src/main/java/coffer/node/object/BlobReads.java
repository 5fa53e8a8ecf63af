package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamDecryptor;
import coffer.kms.envelope.TamperedException;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StoredRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.apache.pekko.util.ByteString;

/**
 * The three ways to read and decrypt the start of a slice of one blob: from this node's memory, by
 * whole chunks, and by single segments. Each returns only authenticated bytes. Calls must not
 * overlap, and each must begin where the last one ended unless {@link #dropReadAhead} came between.
 */
final class BlobReads {
  static final int CHUNKS_AHEAD = 2;
  static final int SEGMENTS_PER_CHUNK = BlobStore.CHUNK_BYTES / Segments.STORED_BYTES;

  private final BlobReader blob;
  private final StreamDecryptor decryptor;
  private final CiphertextBuffers buffers;
  private final IntConsumer lost;

  /** The reads of the next chunks, in order. */
  private final Deque<CompletableFuture<ReplicaReads.Chunk>> ahead = new ArrayDeque<>();

  /**
   * @param lost receives the numbers of chunks that cannot be had in any way
   */
  BlobReads(
      BlobReader blob, StreamDecryptor decryptor, CiphertextBuffers buffers, IntConsumer lost) {
    this.blob = blob;
    this.decryptor = decryptor;
    this.buffers = buffers;
    this.lost = lost;
  }

  /** The ciphertext of the segments that a slice overlaps. */
  StoredRange stored(Slice slice) {
    var segments = slice.segments(decryptor);
    return new StoredRange(
        segments.storedOffset(), segments.storedOffset() + segments.storedLength());
  }

  /**
   * The start of a slice: as many segments as fit into these bytes, at least one, and within a
   * chunk.
   */
  Slice head(Slice slice, int bytesMax) {
    long first = slice.segments(decryptor).firstIndex();
    long count =
        Math.clamp(
            bytesMax / Segments.PLAIN_BYTES, 1, SEGMENTS_PER_CHUNK - first % SEGMENTS_PER_CHUNK);
    return slice.take((first + count) * decryptor.segments().plainBytes() - slice.from());
  }

  /**
   * Reads as much as this node has in memory and is authentic, which may be nothing. That needs no
   * other thread, and a piece is small enough to stay in the core's cache until it is decrypted.
   */
  ByteString readCached(Slice slice, IntFunction<byte[]> arrays) {
    var found = ByteString.emptyByteString();
    if (!ahead.isEmpty()) {
      return found;
    }
    var stored = buffers.take(CiphertextBuffers.PIECE_BYTES);
    try {
      while (found.size() < slice.length()) {
        var rest = slice.drop(found.size());
        var range = rest.segments(decryptor);
        int read =
            blob.readCached(
                range.storedOffset(), stored, (int) Math.min(stored.length, range.storedLength()));
        if (read == 0) {
          break;
        }
        found =
            found.concat(
                rest.decrypt(
                    decryptor,
                    stored,
                    range.firstIndex(),
                    Math.ceilDiv(read, Segments.STORED_BYTES),
                    arrays));
      }
      return found;
    } catch (TamperedException foundAgainByTheNextRead) {
      return found;
    } finally {
      buffers.give(stored);
    }
  }

  /**
   * Reads the rest of the slice's first chunk, and starts to read the next ones.
   *
   * @param caller runs the work that follows a wait
   */
  CompletionStage<ByteString> readChunk(Slice slice, IntFunction<byte[]> arrays, Executor caller) {
    var reads = chunks(slice, arrays);
    var range = stored(slice);
    readAhead(reads, range.firstChunk(), range.lastChunk());
    return Download.continueOn(caller, ahead.getFirst())
        .thenCompose(
            chunk -> {
              ahead.removeFirst();
              readAhead(reads, range.firstChunk() + 1, range.lastChunk());
              return reads.open(chunk);
            });
  }

  private void readAhead(ReplicaReads reads, int first, int last) {
    while (ahead.size() < CHUNKS_AHEAD && first + ahead.size() <= last) {
      ahead.add(reads.read(first + ahead.size()).toCompletableFuture());
    }
  }

  /** Reads a slice within one chunk. Only if that fails, the whole chunk is searched for. */
  CompletionStage<ByteString> readSegments(Slice slice) {
    var range = stored(slice);
    long first = slice.segments(decryptor).firstIndex();
    return blob.readRange(range)
        .thenApply(stored -> slice.decrypt(decryptor, stored, first, SEGMENTS_PER_CHUNK))
        .exceptionallyCompose(_ -> readAlone(slice, range.firstChunk()));
  }

  /** Reads the slice's part of any one chunk, and nothing ahead. */
  CompletionStage<ByteString> readAlone(Slice slice, int chunk) {
    var reads = chunks(slice, byte[]::new);
    return reads.read(chunk).thenCompose(reads::open);
  }

  private ReplicaReads chunks(Slice slice, IntFunction<byte[]> arrays) {
    return new ReplicaReads(
        slice.extent(),
        blob,
        stored(slice),
        buffers,
        (stored, chunk) ->
            slice.decrypt(
                decryptor, stored, (long) chunk * SEGMENTS_PER_CHUNK, SEGMENTS_PER_CHUNK, arrays),
        lost);
  }

  /** Releases the chunks that were read ahead, and those in progress as soon as they arrive. */
  void dropReadAhead() {
    ahead.forEach(read -> read.thenAccept(chunk -> buffers.give(chunk.reading().bytes())));
    ahead.clear();
  }
}
