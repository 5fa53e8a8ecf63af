package coffer.node.index.erasure;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.runtime.Waiter;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * This node's replica of a group, as the {@link Eraser} needs it.
 *
 * @param barrier commits a new entry, and completes once the rows here have it
 */
public record ErasedGroup(
    IndexRows rows, ReplicatedLog log, Supplier<CompletionStage<Void>> barrier) {
  /** A replica that lags for longer has to fetch a checkpoint, since the log is gone. */
  private static final Duration FOLLOWER_GRACE = Duration.ofSeconds(30);

  /** Returns once the rows have every write that was acknowledged before. */
  void catchUp(Waiter waiter) throws IOException {
    var passed = barrier.get().toCompletableFuture();
    waiter.until("the leader of a group", passed::isDone);
    passed.join();
  }

  /** Deletes the log files with the entries that have been applied so far. */
  void eraseLog(Waiter waiter) throws IOException {
    if (rows.entryGuard().awaitsEncryption()) {
      // A leader that has not heard of the feature level yet would go on with plain entries.
      catchUp(waiter);
      if (rows.entryGuard().awaitsEncryption()) {
        throw new IOException("the leader of a group does not encrypt its log yet");
      }
    }
    long applied = rows.applied().index();
    long last = log.closeSegment();
    if (last < applied) {
      throw new IOException("the log has not caught up with the rows yet");
    }
    // A log must keep one entry, and the tables must durably reach the first that it keeps.
    catchUp(waiter);
    if (rows.persist().index() <= last) {
      throw new IOException("the rows have not caught up with the log yet");
    }
    long deadline = System.nanoTime() + FOLLOWER_GRACE.toNanos();
    waiter.until(
        "replicas that lag", () -> log.followersHave(last + 1) || System.nanoTime() - deadline > 0);
    waiter.until("the deletion of log files", () -> log.erase(last));
  }
}
