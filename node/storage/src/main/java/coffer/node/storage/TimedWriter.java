package coffer.node.storage;

import coffer.stage.RequestScope;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A writer whose calls count for the timeline of one request, whichever thread makes them. */
public final class TimedWriter implements BlobWriter {
  private final RequestScope scope;
  private final BlobWriter writer;

  private TimedWriter(RequestScope scope, BlobWriter writer) {
    this.scope = scope;
    this.writer = writer;
  }

  /** Returns the writer itself unless there is the scope of a timed request. */
  public static BlobWriter of(@Nullable RequestScope timed, BlobWriter writer) {
    return timed == null ? writer : new TimedWriter(timed, writer);
  }

  @Override
  public String blobId() {
    return writer.blobId();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return RequestScope.call(scope, () -> writer.append(bytes, length));
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    return RequestScope.call(scope, () -> writer.append(bytes, length, reuse));
  }

  @Override
  public CompletionStage<byte[]> reread(int chunk) {
    return writer.reread(chunk);
  }

  @Override
  public CompletionStage<Void> finish() {
    return RequestScope.call(scope, writer::finish);
  }

  @Override
  public CompletionStage<Void> finish(ShardSums sums) {
    return RequestScope.call(scope, () -> writer.finish(sums));
  }

  @Override
  public void abandon() {
    writer.abandon();
  }
}
