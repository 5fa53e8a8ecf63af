package coffer.node.peer;

import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Buffers of one size outside the heap, which only a full collection would free. There are as many
 * as were ever in use at the same time. Safe for use by several threads.
 */
final class SpareBuffers {
  private final Deque<ByteBuffer> spare = new ConcurrentLinkedDeque<>();
  private final int bytes;

  SpareBuffers(int bytes) {
    this.bytes = bytes;
  }

  /** Returns an empty buffer. It is the last one used, which a core's cache may still have. */
  ByteBuffer take() {
    var buffer = spare.poll();
    return buffer == null ? ByteBuffer.allocateDirect(bytes) : buffer.clear();
  }

  void give(ByteBuffer buffer) {
    spare.push(buffer);
  }
}
