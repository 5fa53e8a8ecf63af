package coffer.node.storage.coded;

import coffer.kms.stage.StageFailure;
import coffer.node.storage.BlobWriter;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A coded blob that starts again as copies, under the same id, if it loses its quorum before its
 * first stripe is confirmed. Until then, this keeps its chunks.
 */
final class FallbackBlob implements BlobWriter {
  private static final Logger LOG = LoggerFactory.getLogger(FallbackBlob.class);

  private final CodedBlob coded;
  private final Supplier<BlobWriter> opener;

  // Guarded by this.
  private @Nullable List<SharedArray> kept = new ArrayList<>();
  private @Nullable CompletionStage<BlobWriter> copied;
  private @Nullable BlobWriter copies;
  private boolean abandoned;

  /**
   * @param opener starts the copies
   */
  FallbackBlob(CodedBlob coded, Supplier<BlobWriter> opener) {
    this.coded = coded;
    this.opener = opener;
    coded.underWay().thenRun(this::forget);
  }

  private synchronized void forget() {
    if (kept != null) {
      kept.forEach(SharedArray::release);
      kept = null;
    }
  }

  @Override
  public String blobId() {
    return coded.blobId();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return append(bytes, length, unused -> {});
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    var chunk = new SharedArray(bytes, length, reuse);
    var turn = new CompletableFuture<Void>();
    CompletionStage<BlobWriter> queued = null;
    synchronized (this) {
      if (copied != null) {
        var before = copied;
        queued = then(turn.thenCompose(nothing -> before), chunk);
        copied = queued;
      } else if (kept != null) {
        kept.add(chunk.share());
      }
    }
    if (queued != null) {
      turn.complete(null);
      return queued.thenAccept(writer -> {});
    }
    return coded
        .append(bytes, length, unused -> chunk.release())
        .exceptionallyCompose(failed -> fallBack(failed).thenAccept(writer -> {}));
  }

  /** Appends a chunk to the copies after the one before. */
  private static CompletionStage<BlobWriter> then(
      CompletionStage<BlobWriter> before, SharedArray chunk) {
    return before.thenCompose(
        writer ->
            writer
                .append(chunk.bytes, chunk.length, unused -> chunk.release())
                .thenApply(nothing -> writer));
  }

  /** The writer of the copies, once it has all chunks so far. Nothing is written under the lock. */
  private CompletionStage<BlobWriter> fallBack(Throwable failed) {
    var start = new CompletableFuture<Void>();
    CompletionStage<BlobWriter> all;
    synchronized (this) {
      if (copied != null) {
        return copied;
      }
      if (kept == null || !isUnavailable(failed)) {
        return CompletableFuture.failedFuture(failed);
      }
      all = start.thenApply(nothing -> open());
      for (var chunk : kept) {
        all = then(all, chunk);
      }
      kept = null;
      copied = all;
    }
    LOG.debug("blob {} is written as copies", blobId());
    start.complete(null);
    return all;
  }

  private static boolean isUnavailable(Throwable failed) {
    return StageFailure.cause(failed) instanceof StoreException refused
        && refused.failure() != Failure.INTERNAL;
  }

  private synchronized BlobWriter open() {
    if (abandoned) {
      throw new StoreException(Failure.UNAVAILABLE);
    }
    copies = opener.get();
    return copies;
  }

  @Override
  public CompletionStage<Void> finish() {
    return coded
        .finish()
        .exceptionallyCompose(failed -> fallBack(failed).thenCompose(BlobWriter::finish));
  }

  @Override
  public void abandon() {
    BlobWriter begun;
    synchronized (this) {
      abandoned = true;
      begun = copies;
    }
    coded.abandon();
    if (begun != null) {
      begun.abandon();
    }
  }
}
