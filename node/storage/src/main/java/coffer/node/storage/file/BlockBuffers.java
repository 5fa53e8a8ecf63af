package coffer.node.storage.file;

import coffer.node.storage.BlobStore;
import java.nio.ByteBuffer;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Native memory for chunks, aligned as direct reads and writes need it. There are as many buffers
 * as threads have ever used one at the same time.
 */
final class BlockBuffers {
  /** Covers the blocks of all usual disks. Larger ones get no direct writes. */
  static final int BLOCK_BYTES = 4096;

  /** The last one used first, since a core's cache may still have it. */
  private final ConcurrentLinkedDeque<ByteBuffer> free = new ConcurrentLinkedDeque<>();

  /** An empty buffer with room for a chunk, and for the rest of a block at either end. */
  ByteBuffer take() {
    var buffer = free.poll();
    return buffer == null
        ? ByteBuffer.allocateDirect(BlobStore.CHUNK_BYTES + 3 * BLOCK_BYTES)
            .alignedSlice(BLOCK_BYTES)
        : buffer;
  }

  void give(ByteBuffer buffer) {
    free.push(buffer.clear());
  }
}
