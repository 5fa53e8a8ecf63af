package coffer.node.cluster;

import coffer.kms.stage.Backoff;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.event.Level;

/**
 * The wait at start until a node's rows are as new as those of the other nodes. A node that was
 * killed may know too few members until then: its rows date from their last flush, and later log
 * entries are applied only once a leader announces that they are committed.
 */
public final class IndexCatchUp {
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Worker worker;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  /**
   * @param barrier completes when the rows are as new as at the time of the call, or fails
   */
  public IndexCatchUp(Supplier<CompletionStage<Void>> barrier, Workers workers) {
    Workers.Task wait = () -> done.complete(barrier.get().toCompletableFuture().get());
    worker =
        workers
            .once("catching up with the index", wait)
            .retrying(new Backoff(PAUSE, PAUSE))
            .logging(Level.DEBUG);
  }

  /** Retries until the barrier succeeds. */
  public void start() {
    worker.wake();
  }

  public boolean done() {
    return done.isDone();
  }

  /**
   * Completes when the rows have caught up, or after the given time, since other nodes may be
   * unreachable for long.
   */
  public CompletionStage<Void> within(Duration atMost) {
    return done.copy().completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS);
  }
}
