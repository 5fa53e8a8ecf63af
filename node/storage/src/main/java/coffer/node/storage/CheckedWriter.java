package coffer.node.storage;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A writer that checks its caller. It refuses chunks and an end that do not add up to the length
 * which is known from elsewhere, and it refuses to abandon a blob that it has acknowledged.
 */
public final class CheckedWriter implements BlobWriter {
  private final BlobWriter writer;
  private final OptionalLong expectedBytes;
  private final Invariant ofLength;
  private final Violations violations;

  // The calls of a writer do not overlap, but they may come from different threads.
  private volatile long appendedBytes;
  private volatile boolean refused;
  private volatile boolean acknowledged;
  private volatile boolean abandoned;

  private CheckedWriter(
      BlobWriter writer, OptionalLong expectedBytes, Invariant ofLength, Violations violations) {
    this.writer = writer;
    this.expectedBytes = expectedBytes;
    this.ofLength = ofLength;
    this.violations = violations;
  }

  /** Checks an upload or a restore against the length that was announced for it, if any. */
  public static BlobWriter ofUpload(
      BlobWriter writer, OptionalLong announcedBytes, Violations violations) {
    return new CheckedWriter(writer, announcedBytes, Invariant.WRITE_IS_WHOLE, violations);
  }

  /** Checks a piece that the repair builds against the length that follows from the index. */
  public static BlobWriter ofReplacement(
      BlobWriter writer, OptionalLong listedBytes, Violations violations) {
    return new CheckedWriter(writer, listedBytes, Invariant.REPLACEMENT_IS_WHOLE, violations);
  }

  @Override
  public String blobId() {
    return writer.blobId();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return admits(length) ? writer.append(bytes, length) : failure();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    return admits(length) ? writer.append(bytes, length, reuse) : failure();
  }

  @Override
  public CompletionStage<Void> append(SharedArray chunk) {
    return admits(chunk.length) ? writer.append(chunk) : failure();
  }

  /** This cannot wait for the end, because the first chunk of a packed piece hides the old one. */
  private boolean admits(int length) {
    long total = appendedBytes + length;
    appendedBytes = total;
    long expected = expectedBytes.orElse(total);
    if (total > expected || (total < expected && length < BlobStore.CHUNK_BYTES)) {
      refuse();
    }
    return !refused;
  }

  @Override
  public boolean usesSums() {
    return writer.usesSums();
  }

  @Override
  public void pause() {
    writer.pause();
  }

  @Override
  public CompletionStage<Void> finish() {
    return end(writer::finish);
  }

  @Override
  public CompletionStage<Void> finish(ShardSums sums) {
    return end(() -> writer.finish(sums));
  }

  private CompletionStage<Void> end(Supplier<CompletionStage<Void>> finish) {
    if (appendedBytes != expectedBytes.orElse(appendedBytes)) {
      refuse();
    }
    return refused ? failure() : finish.get().thenRun(() -> acknowledged = true);
  }

  private void refuse() {
    // An abandoned writer fails its calls by itself, so nothing is about to be acknowledged.
    if (!refused && !abandoned) {
      refused = true;
      var _ =
          violations.report(
              ofLength,
              "blob %s would be stored with %d of its %d bytes"
                  .formatted(blobId(), appendedBytes, expectedBytes.orElseThrow()));
      writer.abandon();
    }
  }

  private static CompletionStage<Void> failure() {
    return CompletableFuture.failedFuture(new StoreException(Failure.INTERNAL));
  }

  @Override
  public void abandon() {
    if (acknowledged) {
      var _ =
          violations.report(
              Invariant.ACKNOWLEDGED_BLOB_STAYS,
              "blob " + blobId() + " would be abandoned after it was acknowledged");
    } else if (!refused) {
      abandoned = true;
      writer.abandon();
    }
  }
}
