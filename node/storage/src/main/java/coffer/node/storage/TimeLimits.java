package coffer.node.storage;

import java.util.concurrent.CompletableFuture;

/** A timer, as {@link coffer.stage.Timeouts#unless}. Tests pass one with their own clock. */
@FunctionalInterface
public interface TimeLimits {
  /** Runs {@code otherwise}, which must not block, unless {@code end} completes in time. */
  void unless(CompletableFuture<?> end, long nanos, Runnable otherwise);
}
