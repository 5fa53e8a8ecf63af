package coffer.node.object;

import coffer.stage.StageFailure;
import coffer.stage.Timeouts;
import coffer.store.object.TransferPace;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.util.ByteString;

/** A {@link Download} as a stream, which can be run once. */
final class DownloadSource extends GraphStage<SourceShape<ByteString>> {
  /** The stream never runs if its client has left, and late if an earlier response is stalled. */
  private static final Duration BEGIN_MAX = Duration.ofSeconds(2);

  private final Outlet<ByteString> out = Outlet.create("plaintext");
  private final SourceShape<ByteString> shape = SourceShape.of(out);
  private final Download download;
  private final TransferPace pace;
  private final CompletableFuture<Void> begun = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Takes the download over, and releases its memory unless the stream begins soon. */
  DownloadSource(Download download, TransferPace pace) {
    this.download = download;
    this.pace = pace;
    Timeouts.SHARED.unless(begun, BEGIN_MAX.toNanos(), this::releaseUnlessBegun);
  }

  /** Completes at the end of the stream, or when it has not begun in time. */
  CompletionStage<Void> ended() {
    return ended;
  }

  private synchronized void releaseUnlessBegun() {
    if (!begun.isDone()) {
      end();
    }
  }

  private synchronized void begin() {
    begun.complete(null);
  }

  private void end() {
    download.release();
    ended.complete(null);
  }

  @Override
  public SourceShape<ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic implements OutHandler {
    private final Executor stream = createAsyncCallback((Runnable task) -> task.run())::invoke;

    private Logic() {
      super(shape);
      setHandler(out, this);
    }

    @Override
    public void preStart() {
      begin();
      pace.onSlow(() -> stream.execute(this::releaseUnlessReading));
    }

    /** A read in progress releases the memory when its bytes are taken. */
    private void releaseUnlessReading() {
      if (!isAvailable(out)) {
        download.release();
      }
    }

    @Override
    public void onPull() {
      download
          .fill(stream)
          .thenRun(this::emitReady)
          .whenComplete(
              (_, failed) -> {
                if (failed != null) {
                  failStage(StageFailure.cause(failed));
                }
              });
    }

    private void emitReady() {
      push(out, download.take());
      if (download.isComplete()) {
        completeStage();
      }
    }

    @Override
    public void postStop() {
      end();
    }
  }
}
