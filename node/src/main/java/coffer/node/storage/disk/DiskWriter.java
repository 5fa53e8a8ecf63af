package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import java.util.NavigableSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The writer of one blob to the local disk. A single actor does all its work, which keeps it in
 * order. Each blob has one writer at a time: a second one is refused as BUSY, and has nothing to
 * undo.
 */
final class DiskWriter implements BlobWriter {
  private final OpenBlob blob;
  private final StorageActors actors;
  private final StorageActors.Worker actor;
  private final DiskTimes.Work times;

  /** The blobs that are being written. */
  private final NavigableSet<BlobId> open;

  /**
   * Set after a failed chunk, so that the blob can no longer be finished. Accessed by one actor at
   * a time.
   */
  private @Nullable RuntimeException failure;

  /** Set once, since a later writer may be storing another replica. Accessed by the actor only. */
  private boolean abandoned;

  /**
   * Once a chunk is queued, a full queue refuses no more of the blob: its caller waits for each.
   */
  private volatile boolean admitted;

  DiskWriter(OpenBlob blob, StorageActors actors, NavigableSet<BlobId> open, DiskTimes.Work times) {
    this.times = times;
    this.blob = blob;
    this.actors = actors;
    this.actor = actors.writer();
    this.open = open;
    if (!open.add(blob.id())) {
      failure =
          new ChunkStoreException(Kind.BUSY, "blob " + blob.id() + " is already being written");
      abandoned = true;
    }
  }

  @Override
  public String blobId() {
    return blob.id().hex();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    Callable<@Nullable Void> append =
        () -> {
          work(
              () -> {
                blob.append(bytes, length);
                return true;
              });
          return null;
        };
    var span = times.begin();
    long begun = System.nanoTime();
    var queued = queue(actor, append).toCompletableFuture();
    admitted = !queued.isCompletedExceptionally();
    return times.timed(span, begun, queued);
  }

  @Override
  public CompletionStage<byte[]> reread(int chunk) {
    return actors.always(actor, () -> blob.reread(chunk));
  }

  private <T extends @Nullable Object> CompletionStage<T> queue(
      StorageActors.Worker worker, Callable<T> work) {
    return admitted ? actors.always(worker, work) : actors.ask(worker, work);
  }

  @Override
  public CompletionStage<Void> finish() {
    return times.timed(times.begin(), System.nanoTime(), flushed());
  }

  private CompletionStage<Void> flushed() {
    return queue(actor, this::finishIfFree)
        .thenCompose(
            finished ->
                finished
                    ? CompletableFuture.completedStage(null)
                    : queue(actors.finisher, this::finishNow)
                        .thenApplyAsync(Function.identity(), actors.answers));
  }

  @Override
  public CompletionStage<Void> finish(ShardSums sums) {
    // The actor takes the two in order.
    var _ =
        actors.always(
            actor,
            () ->
                work(
                    () -> {
                      blob.describe(sums);
                      return true;
                    }));
    return finish();
  }

  private boolean finishIfFree() {
    var finished = work(blob::finishIfFree);
    if (finished) {
      open.remove(blob.id());
    }
    return finished;
  }

  private @Nullable Void finishNow() {
    work(
        () -> {
          blob.finish();
          return true;
        });
    open.remove(blob.id());
    return null;
  }

  private boolean work(BooleanSupplier step) {
    if (failure != null) {
      throw failure;
    }
    try {
      return step.getAsBoolean();
    } catch (RuntimeException failed) {
      failure = failed;
      throw failed;
    }
  }

  @Override
  public void abandon() {
    actors.always(
        actor,
        () -> {
          if (!abandoned) {
            abandoned = true;
            // A new writer of the blob has to wait until this one is gone.
            try {
              blob.abandon();
            } finally {
              open.remove(blob.id());
            }
          }
          return null;
        });
  }
}
