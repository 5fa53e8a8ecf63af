package coffer.http.s3.operation;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads that compute digests beside the streams of requests, for half of the cores. When they
 * are busy, so is the machine, and a stream saves more by hashing what is still in its core's
 * cache. Thread-safe.
 */
final class DigestThreads implements Executor {
  static final DigestThreads SHARED =
      new DigestThreads(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  private final int count;
  private final Executor threads;
  private final AtomicInteger tasks = new AtomicInteger();

  private DigestThreads(int count) {
    this.count = count;
    this.threads =
        Executors.newFixedThreadPool(
            count, Thread.ofPlatform().name("coffer-digest-", 0).daemon().factory());
  }

  boolean hasIdle() {
    return tasks.get() < count;
  }

  @Override
  public void execute(Runnable task) {
    tasks.incrementAndGet();
    threads.execute(
        () -> {
          try {
            task.run();
          } finally {
            tasks.decrementAndGet();
          }
        });
  }
}
