package coffer.http.s3.operation.object;

import coffer.http.wire.DocumentThreads;
import coffer.kms.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.object.LifecycleRules;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Takes reads off the threads that serve requests if they must parse long lifecycle rules. A read
 * that waits keeps its bucket in memory, so those that find no room stay on their thread.
 *
 * @param threads by the length of the rules
 * @param room a permit for each character of the documents of the buckets that wait
 */
record RuleParsing(IntFunction<Executor> threads, Semaphore room) {
  private static final int HEAP_DIVISOR = 16;

  static final RuleParsing OF_NODE =
      new RuleParsing(
          DocumentThreads::forLength,
          new Semaphore(
              Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, 0, Integer.MAX_VALUE)));

  /** Does what needs the {@link LifecycleRules} of a bucket. */
  <T> CompletionStage<T> using(Bucket bucket, Supplier<T> use) {
    int length = bucket.lifecycle().orElse("").length();
    if (length == 0 || !bucket.isLarge() || LifecycleRules.areParsed(bucket)) {
      return CompletableFuture.completedFuture(use.get());
    }
    int held = Math.toIntExact(bucket.documentLength());
    if (!room.tryAcquire(held)) {
      return CompletableFuture.completedFuture(use.get());
    }
    var scope = RequestScope.current();
    return RequestScope.keep(
        CompletableFuture.supplyAsync(() -> RequestScope.call(scope, use), threads.apply(length))
            .whenComplete((_, _) -> room.release(held)));
  }
}
