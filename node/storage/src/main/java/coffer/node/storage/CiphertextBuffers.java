package coffer.node.storage;

import coffer.kms.envelope.Segments;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A pool of buffers for ciphertext, reused once it is decrypted or stored: allocating, clearing and
 * collecting one costs a good part of the time to read or write it. Only the most common lengths
 * are pooled, that of a whole chunk, of a piece and of one segment. It is lock-free, since with
 * more threads than cores a shared lock would be contended.
 */
public final class CiphertextBuffers {
  /** The length of a few segments, which a core's cache holds together with their plaintext. */
  public static final int PIECE_BYTES = 4 * Segments.STORED_BYTES;

  private static final int SEGMENTS_KEPT_MAX = 32;
  private static final CiphertextBuffers OF_HEAP =
      new CiphertextBuffers(Runtime.getRuntime().maxMemory() / 8);

  /** Slots for unused buffers. */
  private final AtomicReferenceArray<byte @Nullable []> chunks;

  private final AtomicReferenceArray<byte @Nullable []> segments =
      new AtomicReferenceArray<>(SEGMENTS_KEPT_MAX);

  /** Each is used only while a thread decrypts it. */
  private final AtomicReferenceArray<byte @Nullable []> pieces =
      new AtomicReferenceArray<>(2 * Runtime.getRuntime().availableProcessors());

  /**
   * @param bytes approximate limit of pooled bytes
   */
  public CiphertextBuffers(long bytes) {
    chunks = new AtomicReferenceArray<>((int) Math.max(1, bytes / BlobStore.CHUNK_BYTES));
  }

  /**
   * The pool of this process, of an eighth of the heap. There is one, since an array is often given
   * back by another component than the one that took it.
   */
  public static CiphertextBuffers ofHeap() {
    return OF_HEAP;
  }

  /** Returns an array of that length, with arbitrary content. */
  public byte[] take(int length) {
    var shelf = shelf(length);
    if (shelf != null) {
      for (int place = 0; place < shelf.length(); place++) {
        if (shelf.getPlain(place) != null) {
          var found = shelf.getAndSet(place, null);
          if (found != null) {
            return found;
          }
        }
      }
    }
    return new byte[length];
  }

  /** Returns an array to the pool; it must not be used any more. */
  public void give(byte[] array) {
    var shelf = shelf(array.length);
    if (shelf != null) {
      for (int place = 0; place < shelf.length(); place++) {
        if (shelf.getPlain(place) == null && shelf.compareAndSet(place, null, array)) {
          return;
        }
      }
    }
  }

  private @Nullable AtomicReferenceArray<byte @Nullable []> shelf(int length) {
    return switch (length) {
      case BlobStore.CHUNK_BYTES -> chunks;
      case Segments.STORED_BYTES -> segments;
      case PIECE_BYTES -> pieces;
      default -> null;
    };
  }
}
