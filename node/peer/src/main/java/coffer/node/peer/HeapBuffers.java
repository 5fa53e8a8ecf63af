package coffer.node.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;

/**
 * The buffers of connections from other nodes, in the heap: the JDK decrypts 16 KiB of an array at
 * once, but only 512 bytes of memory outside the heap.
 */
final class HeapBuffers extends PooledByteBufAllocator {
  private static final int PAGE_BYTES = 8192;

  /** Arenas grow by 1 MiB. With Netty's 4 MiB, half-empty ones took a seventh of a small heap. */
  private static final int ORDER = 7;

  static final HeapBuffers POOL = new HeapBuffers();

  private HeapBuffers() {
    super(
        false,
        defaultNumHeapArena(),
        0,
        PAGE_BYTES,
        ORDER,
        defaultSmallCacheSize(),
        defaultNormalCacheSize(),
        defaultUseCacheForAllThreads());
  }

  @Override
  public ByteBuf ioBuffer() {
    return heapBuffer();
  }

  @Override
  public ByteBuf ioBuffer(int initialCapacity) {
    return heapBuffer(initialCapacity);
  }

  @Override
  public ByteBuf ioBuffer(int initialCapacity, int maxCapacity) {
    return heapBuffer(initialCapacity, maxCapacity);
  }
}
