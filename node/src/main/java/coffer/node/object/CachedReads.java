package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamDecryptor;
import coffer.kms.envelope.TamperedException;
import coffer.node.storage.BlobReader;
import coffer.node.storage.CiphertextBuffers;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The reads of a slice for as long as this node has its ciphertext in memory. They need no other
 * thread, and a piece is small enough to stay in the core's cache from the read to the socket.
 * Whatever is not there, or not authentic, is left to {@link ReplicaReads}. Not thread-safe.
 */
final class CachedReads {
  /** Two pieces, also of two layers: what a socket is given at once. */
  private static final int ELEMENT_BYTES = 500_000;

  private final BlobReader blob;
  private final StreamDecryptor decryptor;
  private final CiphertextBuffers buffers;
  private Slice rest;

  /** What {@link #begin} has read. */
  private ByteString first = ByteString.emptyByteString();

  CachedReads(Slice slice, BlobReader blob, StreamDecryptor decryptor, CiphertextBuffers buffers) {
    this.rest = slice;
    this.blob = blob;
    this.decryptor = decryptor;
    this.buffers = buffers;
  }

  /** What has not been returned yet. */
  Slice rest() {
    return rest;
  }

  /** The plaintext of the next few segments; empty at the end, and if they cannot be had so. */
  private Optional<ByteString> piece() {
    if (rest.length() == 0) {
      return Optional.empty();
    }
    var range = rest.segments(decryptor);
    var stored = buffers.take(CiphertextBuffers.PIECE_BYTES);
    try {
      int length = (int) Math.min(stored.length, range.storedLength());
      int read = blob.readCached(range.storedOffset(), stored, length);
      if (read == 0) {
        return Optional.empty();
      }
      int segments = Math.ceilDiv(read, Segments.STORED_BYTES);
      var plain = rest.decrypt(decryptor, stored, range.firstIndex(), segments);
      rest = rest.drop(plain.size());
      return Optional.of(plain);
    } catch (TamperedException foundAgainByTheRead) {
      return Optional.empty();
    } finally {
      buffers.give(stored);
    }
  }

  /** The plaintext of the next pieces, until it has this length; less if no more can be had. */
  ByteString next(int bytes) {
    var found = ByteString.emptyByteString();
    while (found.size() < bytes) {
      var piece = piece();
      if (piece.isEmpty()) {
        break;
      }
      found = found.concat(piece.get());
    }
    return found;
  }

  /** Reads the first element of {@link #source} ahead; false if nothing can be had. */
  boolean begin() {
    first = next(ELEMENT_BYTES);
    return !first.isEmpty();
  }

  /** A stream of all that can be had. */
  Source<ByteString, NotUsed> source() {
    return Source.unfold(
        this,
        reads -> {
          var found = first.isEmpty() ? next(ELEMENT_BYTES) : first;
          first = ByteString.emptyByteString();
          return found.isEmpty() ? Optional.empty() : Optional.of(Pair.create(reads, found));
        });
  }
}
