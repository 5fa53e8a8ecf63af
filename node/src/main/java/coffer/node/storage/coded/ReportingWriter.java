package coffer.node.storage.coded;

import coffer.node.storage.replica.QuorumWriter;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A writer that reports its flushed pieces before its caller learns that the blob is durable. */
record ReportingWriter(QuorumWriter writer, Consumer<Flushed> report) implements QuorumWriter {
  @Override
  public CompletionStage<Void> finish() {
    return writer.finish().thenRun(() -> report.accept(flushed()));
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
  public void pause() {
    writer.pause();
  }

  @Override
  public void abandon() {
    writer.abandon();
  }

  @Override
  public CompletionStage<Remains> remains() {
    return writer.remains();
  }

  @Override
  public Flushed flushed() {
    return writer.flushed();
  }
}
