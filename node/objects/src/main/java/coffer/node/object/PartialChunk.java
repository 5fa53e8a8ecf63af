package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamEncryptor;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.SharedArray;
import coffer.node.storage.Spool;
import coffer.node.storage.StorageFailures;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The chunk of ciphertext that an upload is filling. It is in memory, or in a {@link Spool} while
 * the client is slow. Not thread-safe; after a call that returns a stage, only {@link #discard} is
 * allowed until the stage completes.
 */
final class PartialChunk {
  private static final byte[] NO_BYTES = {};

  private final StreamEncryptor encryptor;
  private final CiphertextBuffers buffers;
  private final long storedLengthMax;
  private byte[] array = NO_BYTES;
  private int length;
  private long storedBefore;
  private @Nullable CRC32C sum;
  private @Nullable Spool spool;
  private CompletionStage<Void> spooled = CompletableFuture.completedFuture(null);

  /**
   * @param storedLength of the whole stream, if known
   */
  PartialChunk(StreamEncryptor encryptor, CiphertextBuffers buffers, OptionalLong storedLength) {
    this.encryptor = encryptor;
    this.buffers = buffers;
    storedLengthMax = storedLength.orElse(Long.MAX_VALUE);
  }

  int length() {
    return length;
  }

  /** The length of all ciphertext so far, with that of earlier chunks. */
  long storedLength() {
    return storedBefore + length;
  }

  /** The plaintext bytes that it takes to fill the chunk. */
  int plainBytesLeft() {
    return (BlobStore.CHUNK_BYTES - length)
        / Segments.STORED_BYTES
        * encryptor.segments().plainBytes();
  }

  /**
   * Encrypts a segment into the chunk. If that is in a spool, {@link #spooled} tells when it is
   * written.
   */
  void seal(byte[] plain, int offset, int plainLength, boolean last) {
    if (spool == null) {
      int sealed = encryptor.seal(plain, offset, plainLength, last, allocated(), length);
      add(array, length, sealed);
    } else {
      var sealed = encryptor.seal(plain, offset, plainLength, last);
      add(sealed, 0, sealed.length);
      spooled = spool.add(sealed, sealed.length, _ -> {});
    }
  }

  private void add(byte[] sealed, int offset, int bytes) {
    if (sum != null) {
      sum.update(sealed, offset, bytes);
    }
    length += bytes;
  }

  /**
   * Gives the chunk that has not begun yet a checksum. That is cheaper while each segment is still
   * in the core's cache.
   */
  void sumNext() {
    sum = new CRC32C();
  }

  /** The array is sized for the rest of the stream, or for a whole chunk if that is longer. */
  private byte[] allocated() {
    if (array.length == 0) {
      array = buffers.take((int) Math.min(storedLengthMax - storedBefore, BlobStore.CHUNK_BYTES));
    }
    return array;
  }

  /** Returns a chunk that is in memory, and begins the next one. */
  SharedArray take() {
    if (spool != null) {
      throw new IllegalStateException("the chunk is in a spool");
    }
    var known = sum == null ? OptionalInt.empty() : OptionalInt.of((int) sum.getValue());
    var taken = new SharedArray(array, length, known, buffers::give);
    sum = null;
    array = NO_BYTES;
    storedBefore += length;
    length = 0;
    return taken;
  }

  boolean isInSpool() {
    return spool != null;
  }

  /** Completes when the spool has all segments so far. */
  CompletionStage<Void> spooled() {
    return StorageFailures.translate(spooled);
  }

  /** Moves the chunk out of memory. */
  CompletionStage<Void> moveTo(Spool empty) {
    spool = empty;
    if (length > 0) {
      spooled = empty.add(array, length, buffers::give);
    }
    array = NO_BYTES;
    return spooled();
  }

  /** Moves the chunk back into memory. */
  CompletionStage<Void> load() {
    var from = Objects.requireNonNull(spool);
    spool = null;
    var loaded = from.read(ByteBuffer.wrap(allocated())::put);
    from.delete();
    return StorageFailures.translate(loaded);
  }

  void discard() {
    array = NO_BYTES;
    if (spool != null) {
      spool.delete();
    }
  }
}
