package coffer.node.importer.side;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Threads with a bounded queue of work. The first failure ends all of it. */
public final class Workers implements AutoCloseable {
  /** In versions. More than a page of a listing, so that nobody waits while the next is fetched. */
  private static final int QUEUED_MAX = 2048;

  private final ExecutorService threads;
  private final Semaphore room = new Semaphore(QUEUED_MAX);
  private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

  public Workers(int count) {
    threads = Executors.newFixedThreadPool(count, Thread.ofVirtual().name("import-", 1).factory());
  }

  /** Waits for room; throws the failure of earlier work. */
  public void submit(int versions, Runnable work) {
    int weight = Math.clamp(versions, 1, QUEUED_MAX);
    take(weight);
    threads.execute(
        () -> {
          try {
            if (failure.get() == null) {
              work.run();
            }
          } catch (RuntimeException failed) {
            failure.compareAndSet(null, failed);
          } catch (Error failed) {
            failure.compareAndSet(null, new IllegalStateException(failed));
          } finally {
            room.release(weight);
          }
        });
  }

  /** Waits until all work is done; throws its first failure. */
  public void await() {
    take(QUEUED_MAX);
    room.release(QUEUED_MAX);
  }

  private void take(int weight) {
    try {
      boolean taken;
      do {
        taken = room.tryAcquire(weight, 1, TimeUnit.SECONDS);
        var failed = failure.get();
        if (failed != null) {
          throw failed;
        }
      } while (!taken);
    } catch (InterruptedException stopped) {
      throw Side.interrupted();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
