package coffer.store.object;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/** The execution of an asynchronous step for each element of a list, with limited concurrency. */
public final class BoundedParallel {
  private BoundedParallel() {}

  /** Returns the results in the order of the elements; fails after the first failed step. */
  public static <T, R> CompletionStage<List<R>> map(
      List<T> elements, int parallelism, Function<T, CompletionStage<R>> step) {
    var next = new AtomicInteger();
    var results = new AtomicReferenceArray<R>(elements.size());
    var lanes = new ArrayList<CompletableFuture<Void>>();
    for (var i = 0; i < Math.min(parallelism, elements.size()); i++) {
      lanes.add(lane(elements, step, next, results).toCompletableFuture());
    }
    return CompletableFuture.allOf(lanes.toArray(CompletableFuture[]::new))
        .thenApply(
            done -> {
              var all = new ArrayList<R>(elements.size());
              for (var i = 0; i < elements.size(); i++) {
                all.add(results.get(i));
              }
              return List.copyOf(all);
            });
  }

  /** Completed steps are processed in a loop instead of by recursion, because lists may be long. */
  private static <T, R> CompletionStage<Void> lane(
      List<T> elements,
      Function<T, CompletionStage<R>> step,
      AtomicInteger next,
      AtomicReferenceArray<R> results) {
    for (var index = next.getAndIncrement();
        index < elements.size();
        index = next.getAndIncrement()) {
      var at = index;
      var running = step.apply(elements.get(at)).toCompletableFuture();
      if (!running.isDone() || running.isCompletedExceptionally()) {
        return running.thenCompose(
            result -> {
              results.set(at, result);
              return lane(elements, step, next, results);
            });
      }
      results.set(at, running.join());
    }
    return CompletableFuture.completedStage(null);
  }
}
