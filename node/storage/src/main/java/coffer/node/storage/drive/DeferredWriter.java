package coffer.node.storage.drive;

import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ShardSums;
import coffer.node.storage.drive.OpenDrive.Manner;
import coffer.stage.Timeline;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The writer of a piece whose drive may not be chosen yet. Calls wait until the drive is chosen,
 * and then reach it in order.
 */
final class DeferredWriter implements BlobWriter {

  /**
   * The chosen drive.
   *
   * @param afterwards removes the piece from other drives, once it is durable here; never fails
   */
  record Target(
      OpenDrive drive,
      Manner manner,
      BlobWriter writer,
      Supplier<CompletableFuture<Void>> afterwards) {}

  /** The end of the writer's claim; {@code stored} as for {@link Claims#end}. */
  interface Release {
    void end(boolean stored);
  }

  private final String piece;
  private final CompletableFuture<Target> target;
  private final Release release;

  /** Completes when the last call has reached the drive's writer. */
  @GuardedBy("this")
  private CompletableFuture<?> turn;

  @GuardedBy("this")
  private CompletableFuture<?> finishing = CompletableFuture.completedFuture(null);

  private volatile boolean appended;
  private volatile boolean abandoned;

  DeferredWriter(String piece, CompletableFuture<Target> target, Release release) {
    this.piece = piece;
    this.target = target;
    this.release = release;
    turn =
        target.handle(
            (_, failure) -> {
              if (failure != null) {
                release.end(false);
              }
              return true;
            });
  }

  /** A writer whose calls all fail. */
  static DeferredWriter refused(String piece, ChunkStoreException why) {
    return new DeferredWriter(piece, CompletableFuture.failedFuture(why), _ -> {});
  }

  /** Blocks until its drive is chosen; throws if there is none. */
  OpenDrive awaitDrive() {
    return DriveSet.await(target).drive();
  }

  @Override
  public String blobId() {
    return piece;
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    appended = true;
    return inTurn(writer -> writer.append(bytes, length));
  }

  @Override
  public CompletionStage<byte[]> reread(int chunk) {
    return inTurn(writer -> writer.reread(chunk));
  }

  @Override
  public CompletionStage<Void> finish() {
    return finish(BlobWriter::finish);
  }

  @Override
  public CompletionStage<Void> finish(ShardSums sums) {
    return finish(writer -> writer.finish(sums));
  }

  private synchronized CompletionStage<Void> finish(
      Function<BlobWriter, CompletionStage<Void>> step) {
    var finished =
        inTurn(step)
            .thenCompose(
                _ ->
                    appended && !abandoned
                        ? target.join().afterwards().get()
                        : CompletableFuture.completedFuture(null))
            .thenRun(() -> release.end(true));
    finishing = finished;
    return finished;
  }

  private synchronized <T extends @Nullable Object> CompletableFuture<T> inTurn(
      Function<BlobWriter, CompletionStage<T>> step) {
    var timed = Timeline.scope();
    var called =
        turn.thenCompose(_ -> target)
            .thenApply(
                to ->
                    to.drive()
                        .call(
                            to.manner(),
                            piece,
                            _ -> Timeline.within(timed, () -> step.apply(to.writer()))));
    turn = called.handle((_, _) -> true);
    return called.thenCompose(Function.identity());
  }

  @Override
  public synchronized void abandon() {
    abandoned = true;
    var finished = finishing;
    turn =
        turn.thenCompose(_ -> target)
            .thenAccept(to -> to.writer().abandon())
            .handle((_, _) -> finished.whenComplete((_, _) -> release.end(false)));
  }
}
