package coffer.http.wire;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The threads on which requests parse long bodies. A megabyte takes tens of milliseconds, and a few
 * such bodies would occupy all threads that serve requests. A parsed document is also several times
 * as large as its text, so only a few are made at once. The {@link BodyBufferBudget} limits the
 * queue.
 */
public final class DocumentThreads {
  /** Shorter bodies are parsed in about the time that it takes to change threads. */
  public static final int BYTES_MIN = 32 * 1024;

  /** There is a thread for every four cores, if the heap has this much for each. */
  private static final long HEAP_BYTES_PER_THREAD = 512L << 20;

  private static final Executor THREADS =
      Executors.newFixedThreadPool(
          Math.clamp(
              Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_THREAD,
              1,
              Math.max(1, Runtime.getRuntime().availableProcessors() / 4)),
          Thread.ofPlatform().name("coffer-document-", 0).daemon().factory());

  private DocumentThreads() {}

  /** Where the request with a body of this length goes on. */
  public static Executor forLength(int bytes) {
    return bytes < BYTES_MIN ? Runnable::run : THREADS;
  }
}
