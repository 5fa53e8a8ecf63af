package coffer.node.runtime.dispatch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The set of idle threads of a pool, as a bitmap. A concurrent linked list would have two dozen
 * rare code paths, each of which deoptimizes the compiled code around it when it is first taken.
 */
final class IdleThreads {
  private static final VarHandle WORD = MethodHandles.arrayElementVarHandle(long[].class);

  private final AtomicInteger joined = new AtomicInteger();

  /** Written before the thread's first bit is set, and read after a bit was seen. */
  private final @Nullable Thread[] threads;

  private final long[] words;

  IdleThreads(int most) {
    threads = new Thread[most];
    words = new long[(most + Long.SIZE - 1) / Long.SIZE];
  }

  /** Registers a busy thread; returns its number. */
  int join(Thread thread) {
    int number = joined.getAndIncrement();
    threads[number] = thread;
    return number;
  }

  void add(int number) {
    WORD.getAndBitwiseOr(words, number / Long.SIZE, 1L << number);
  }

  /** Removes a thread; false if it had been taken. */
  boolean remove(int number) {
    long bit = 1L << number;
    return ((long) WORD.getAndBitwiseAnd(words, number / Long.SIZE, ~bit) & bit) != 0;
  }

  /**
   * Takes the idle thread that registered first, so that few threads do most of the work; null for
   * none.
   */
  @Nullable Thread take() {
    for (int word = 0; word < words.length; word++) {
      for (long bits = bits(word); bits != 0; bits = bits(word)) {
        int number = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        if (remove(number)) {
          return threads[number];
        }
      }
    }
    return null;
  }

  boolean isEmpty() {
    for (int word = 0; word < words.length; word++) {
      if (bits(word) != 0) {
        return false;
      }
    }
    return true;
  }

  private long bits(int word) {
    return (long) WORD.getVolatile(words, word);
  }
}
