package coffer.node.index.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The short waits of a follower's reads for entries that its leader has applied. Reads that need
 * the same entry share one wait. Safe for use by several threads.
 */
final class AppliedWaits {
  /** Enough to apply an entry that is already here. After it, asking the leader is faster. */
  static final Duration WAIT_MAX = Duration.ofMillis(5);

  static final int WAITS_MAX = 64;

  /** As {@link coffer.stage.Timeouts#unless}. */
  @FunctionalInterface
  interface Timer {
    void unless(CompletableFuture<?> end, long nanos, Runnable otherwise);
  }

  private final LongSupplier applied;
  private final Timer timer;
  private final Executor readers;

  // Guarded by this.
  private final NavigableMap<Long, CompletableFuture<Boolean>> waits = new TreeMap<>();

  /**
   * @param applied the index of the last entry in the rows
   * @param readers continues the reads, which must not hold up the thread that applies entries
   */
  AppliedWaits(LongSupplier applied, Timer timer, Executor readers) {
    this.applied = applied;
    this.timer = timer;
    this.readers = readers;
  }

  /** Completes with whether the entry was applied in time; at once if too many are awaited. */
  CompletionStage<Boolean> await(long index) {
    CompletableFuture<Boolean> wait;
    synchronized (this) {
      if (applied.getAsLong() >= index) {
        return CompletableFuture.completedStage(true);
      }
      if (waits.size() >= WAITS_MAX && !waits.containsKey(index)) {
        return CompletableFuture.completedStage(false);
      }
      wait = waits.computeIfAbsent(index, this::begin);
    }
    return wait.thenApplyAsync(reached -> reached, readers);
  }

  private CompletableFuture<Boolean> begin(long index) {
    var wait = new CompletableFuture<Boolean>();
    timer.unless(wait, WAIT_MAX.toNanos(), () -> expire(index, wait));
    return wait;
  }

  private void expire(long index, CompletableFuture<Boolean> wait) {
    synchronized (this) {
      waits.remove(index, wait);
    }
    wait.complete(applied.getAsLong() >= index);
  }

  /** Ends the waits for all entries that the rows have now. */
  void advanced() {
    var ended = new ArrayList<CompletableFuture<Boolean>>();
    synchronized (this) {
      var reached = waits.headMap(applied.getAsLong(), true);
      ended.addAll(reached.values());
      reached.clear();
    }
    ended.forEach(wait -> wait.complete(true));
  }
}
