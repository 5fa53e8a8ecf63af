package coffer.node.storage.coded;

import coffer.node.storage.SharedArray;
import coffer.node.storage.replica.QuorumWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A writer that reports its flushed pieces before its caller learns that the blob is durable. If
 * the report throws, the blob fails without remains.
 */
final class ReportingWriter implements QuorumWriter {
  private final QuorumWriter writer;
  private final Consumer<Flushed> report;
  private final CompletableFuture<Remains> refusal = new CompletableFuture<>();

  ReportingWriter(QuorumWriter writer, Consumer<Flushed> report) {
    this.writer = writer;
    this.report = report;
  }

  @Override
  public CompletionStage<Void> finish() {
    return writer.finish().thenRun(this::reportFlushed);
  }

  private void reportFlushed() {
    try {
      report.accept(flushed());
    } catch (RuntimeException refused) {
      refusal.completeExceptionally(refused);
      throw refused;
    }
  }

  @Override
  public String blobId() {
    return writer.blobId();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return writer.append(bytes, length);
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    return writer.append(bytes, length, reuse);
  }

  @Override
  public CompletionStage<Void> append(SharedArray chunk) {
    return writer.append(chunk);
  }

  @Override
  public void pause() {
    writer.pause();
  }

  @Override
  public void abandon() {
    writer.abandon();
  }

  @Override
  public CompletionStage<Remains> remains() {
    return refusal.applyToEither(writer.remains(), Function.identity());
  }

  @Override
  public Flushed flushed() {
    return writer.flushed();
  }

  @Override
  public CompletionStage<Flushed> ended() {
    return writer.ended();
  }
}
