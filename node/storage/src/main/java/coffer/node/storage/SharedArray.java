package coffer.node.storage;

import java.util.Arrays;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * An array that is used again when its last reader has released it. A call that failed may still
 * read it, and so never releases it. Safe for use by several threads.
 */
public final class SharedArray {
  public final byte[] bytes;
  public final int length;
  private final Consumer<byte[]> reuse;
  private final AtomicInteger readers = new AtomicInteger(1);
  private volatile OptionalInt sum;

  /** The caller is the first reader. */
  public SharedArray(byte[] bytes, int length, Consumer<byte[]> reuse) {
    this(bytes, length, OptionalInt.empty(), reuse);
  }

  /**
   * @param sum the CRC32C of the content, if the caller has it
   */
  public SharedArray(byte[] bytes, int length, OptionalInt sum, Consumer<byte[]> reuse) {
    this.sum = sum;
    this.bytes = bytes;
    this.length = length;
    this.reuse = reuse;
  }

  /** Adds a reader. */
  public SharedArray share() {
    readers.incrementAndGet();
    return this;
  }

  /** The content, in an array of its length. */
  public byte[] exact() {
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /** The CRC32C of the content. The first reader that asks computes it for all. */
  public int sum() {
    var known = sum;
    if (known.isEmpty()) {
      known = OptionalInt.of(ShardSums.Sum.ofCell(bytes, length));
      sum = known;
    }
    return known.getAsInt();
  }

  public void release() {
    if (readers.decrementAndGet() == 0) {
      reuse.accept(bytes);
    }
  }
}
