package coffer.node.replication;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** Work that runs side by side, but in order for each key. One thread adds to it. */
final class Window {
  private final ExecutorService threads;
  private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  Window(ExecutorService threads) {
    this.threads = threads;
  }

  /** If the work fails, nothing that follows it under the same key runs. */
  CompletableFuture<Void> add(String key, Runnable work) {
    var before = last.getOrDefault(key, CompletableFuture.completedFuture(null));
    var done = before.thenRunAsync(work, threads);
    last.put(key, done);
    return done.thenRun(() -> last.remove(key, done));
  }
}
