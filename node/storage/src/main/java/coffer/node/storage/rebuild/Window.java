package coffer.node.storage.rebuild;

import coffer.node.storage.BlobStore;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** The steps that one thread has in flight, the oldest first. */
final class Window {
  private static final int STEPS_MAX = 16;
  private static final long BYTES_MAX = 4L * BlobStore.CHUNK_BYTES;

  /** However large they are, one is read while the other is written. */
  private static final int STEPS_MIN = 2;

  private final Memory memory;
  private final ArrayDeque<Step> steps = new ArrayDeque<>();
  private long bytes;

  private record Step(CompletableFuture<?> done, long bytes) {}

  /** The limit that all windows share. */
  static final class Memory {
    private static final int UNIT = 1024;

    private final int units;
    private final Semaphore free;

    Memory(long bytes) {
      units = Math.clamp(bytes / UNIT, 1, Integer.MAX_VALUE);
      free = new Semaphore(units, true);
    }

    /** A step that is larger than the limit runs alone. */
    private int unitsOf(long bytes) {
      return Math.clamp(bytes / UNIT, 0, units);
    }
  }

  Window(Memory memory) {
    this.memory = memory;
  }

  /** Starts a step once there is room for so many bytes. Blocks. */
  <T> CompletableFuture<T> start(long more, Supplier<CompletableFuture<T>> step)
      throws InterruptedException {
    while (steps.size() >= STEPS_MAX || (steps.size() >= STEPS_MIN && bytes + more > BYTES_MAX)) {
      awaitOldest();
    }
    int units = memory.unitsOf(more);
    memory.free.acquire(units);
    var done =
        CompletableFuture.completedFuture(step)
            .thenCompose(Supplier::get)
            .whenComplete((result, failed) -> memory.free.release(units));
    steps.add(new Step(done, more));
    bytes += more;
    return done;
  }

  /** Adds a step that has started, and takes no memory. */
  void add(CompletableFuture<?> done) {
    steps.add(new Step(done, 0));
  }

  void drain() {
    while (!steps.isEmpty()) {
      awaitOldest();
    }
  }

  private void awaitOldest() {
    var oldest = steps.removeFirst();
    oldest.done().handle((result, failed) -> true).join();
    bytes -= oldest.bytes();
  }
}
