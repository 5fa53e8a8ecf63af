package coffer.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.ToLongBiFunction;

/**
 * Where every cache is made. A cache is bounded by bytes and not by a count, because tenants choose
 * the size of most things that a node remembers.
 */
public final class Caches {
  /** What the cache itself needs for an entry, and the headers of a small key and value. */
  private static final int ENTRY_BYTES = 160;

  /** What a node holds without any transfer: its objects, the Raft logs' caches, Netty's arenas. */
  public static final long RESIDENT_BYTES = 64L << 20;

  private Caches() {}

  /**
   * Begins a cache that takes a share of the heap. It evicts on the threads that use it, so it is
   * within its bound when a call returns, and needs no thread of its own.
   *
   * @param heapDivisor 64 gives the cache 1/64 of what the heap has beyond 64 MiB
   * @param bytes an estimate of the memory that a key and its value keep alive
   */
  public static <K, V> Caffeine<K, V> ofHeap(int heapDivisor, ToLongBiFunction<K, V> bytes) {
    long heap = Runtime.getRuntime().maxMemory();
    return ofBytes(Math.max(heap - RESIDENT_BYTES, heap / 2) / heapDivisor, bytes);
  }

  /** Like {@link #ofHeap}, with a fixed bound. */
  public static <K, V> Caffeine<K, V> ofBytes(long bytesMax, ToLongBiFunction<K, V> bytes) {
    return Caffeine.newBuilder()
        .executor(Runnable::run)
        .maximumWeight(bytesMax)
        .weigher(
            (K key, V value) ->
                Math.clamp(ENTRY_BYTES + bytes.applyAsLong(key, value), 0, Integer.MAX_VALUE));
  }
}
