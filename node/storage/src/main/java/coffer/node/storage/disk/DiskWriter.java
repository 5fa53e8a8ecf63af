package coffer.node.storage.disk;

import coffer.node.storage.BlobWriter;
import coffer.node.storage.ShardSums;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The writer of one piece to a drive, through the drive's actor. */
record DiskWriter(WriteStream stream, StorageClient storage, DiskTimes.Work times)
    implements BlobWriter {
  @Override
  public String blobId() {
    return stream.id().hex();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    var append = new DiskTask.Append(stream, bytes, length);
    return times.timed(times.begin(), System.nanoTime(), storage.ask(append).thenAccept(_ -> {}));
  }

  @Override
  public CompletionStage<byte[]> reread(int chunk) {
    return storage.ask(new DiskTask.Reread(stream, chunk));
  }

  @Override
  public CompletionStage<Void> finish() {
    return end(Optional.empty());
  }

  @Override
  public CompletionStage<Void> finish(ShardSums sums) {
    return end(Optional.of(sums));
  }

  private CompletionStage<Void> end(Optional<ShardSums> sums) {
    return times.timed(
        times.begin(),
        System.nanoTime(),
        storage
            .ask(new DiskTask.Finish(stream, sums))
            .thenCompose(finished -> finished ? CompletableFuture.completedStage(null) : flush()));
  }

  /** Completes elsewhere, so that the next flush need not wait. */
  private CompletionStage<Void> flush() {
    return storage.ask(new DiskTask.Flush(stream)).thenAcceptAsync(_ -> {}, storage.answers());
  }

  @Override
  public void abandon() {
    var _ = storage.ask(new DiskTask.Abandon(stream));
  }
}
