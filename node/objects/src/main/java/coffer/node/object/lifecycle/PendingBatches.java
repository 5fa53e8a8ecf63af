package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The batches of garbage that a slow node has yet to delete. Their rows stay until then, so that
 * the next leader finds them, while the collection goes on with the other nodes. Blocks; for one
 * thread at a time.
 */
final class PendingBatches {
  /** Beyond this, the collection goes at the pace of the slowest node that still answers. */
  static final int BATCHES_MAX = 64;

  /** A batch that takes longer is not waited for, nor are the following ones while it lasts. */
  private static final Duration PROMPT = Duration.ofSeconds(1);

  private record Batch(String group, List<String> blobIds, CompletableFuture<Boolean> deleted) {}

  private final ObjectIndex index;
  private final Deque<Batch> batches = new ArrayDeque<>();
  private final LongAdder collected = new LongAdder();

  PendingBatches(ObjectIndex index) {
    this.index = index;
  }

  /**
   * Takes a batch whose deletion has begun, and removes the rows of all that have ended.
   *
   * @param deleted completes with false if the rows must stay
   * @return whether the rows of this batch are gone
   */
  boolean add(String group, List<String> blobIds, CompletionStage<Boolean> deleted) {
    var batch = new Batch(group, blobIds, deleted.toCompletableFuture());
    if (batches.isEmpty()) {
      batch
          .deleted()
          .copy()
          .completeOnTimeout(false, PROMPT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
    batches.addLast(batch);
    while (!batches.isEmpty()
        && (batches.size() > BATCHES_MAX || batches.getFirst().deleted().isDone())) {
      endOldest();
    }
    return batches.isEmpty() && batch.deleted().join();
  }

  /** Waits for all batches, unless the node is stopping. */
  void finish() {
    while (!batches.isEmpty() && !Thread.currentThread().isInterrupted()) {
      endOldest();
    }
  }

  private void endOldest() {
    var batch = batches.removeFirst();
    try {
      if (batch.deleted().join()) {
        index.collected(batch.group(), batch.blobIds()).toCompletableFuture().join();
        collected.add(batch.blobIds().size());
      }
    } catch (RuntimeException failed) {
      // The others would probably fail too. Their rows stay, so the next pass repeats them.
      batches.forEach(other -> other.deleted().exceptionally(_ -> false).join());
      batches.clear();
      throw failed;
    }
  }

  /** The number of blobs whose rows were removed since the start; for any thread. */
  long collected() {
    return collected.sum();
  }
}
