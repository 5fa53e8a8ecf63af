package coffer.node.storage.coded;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * An array that is used again when its last reader has released it. A call that failed may still
 * read it, and so never releases it. Safe for use by several threads.
 */
final class SharedArray {
  final byte[] bytes;
  final int length;
  private final Consumer<byte[]> reuse;
  private final AtomicInteger readers = new AtomicInteger(1);

  /** The caller is the first reader. */
  SharedArray(byte[] bytes, int length, Consumer<byte[]> reuse) {
    this.bytes = bytes;
    this.length = length;
    this.reuse = reuse;
  }

  /** Adds a reader. */
  SharedArray share() {
    readers.incrementAndGet();
    return this;
  }

  /** The content, in an array of its length. */
  byte[] exact() {
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  void release() {
    if (readers.decrementAndGet() == 0) {
      reuse.accept(bytes);
    }
  }
}
