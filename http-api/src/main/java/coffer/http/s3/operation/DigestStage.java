package coffer.http.s3.operation;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.checksum.BodyDigests;
import coffer.store.object.Body;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * A stream stage that computes and verifies the digests of a request body. The future always
 * completes or fails, and does so before the stream.
 *
 * <p>The digests of long bodies are computed side by side, each by one of the {@link DigestThreads}
 * if one is idle, while the stream encrypts the data: SHA-256 and CRC take half of the CPU time of
 * a large PUT. At most {@value #PENDING_MAX} pieces wait for their digest.
 */
final class DigestStage extends GraphStage<FlowShape<ByteString, ByteString>> {
  /** For shorter bodies, waking another thread takes as long as the digests. */
  private static final long LONG_BYTES_MIN = 512 << 10;

  private static final int PENDING_MAX = 16;
  private static final CompletableFuture<Void> COMPLETED = CompletableFuture.completedFuture(null);

  private final Inlet<ByteString> in = Inlet.create("Digest.in");
  private final Outlet<ByteString> out = Outlet.create("Digest.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
  private final BodyDigests digests;
  private final boolean concurrent;
  private final CompletableFuture<Body.Digests> result;

  /**
   * @param length the length of the body, if known
   */
  DigestStage(BodyDigests digests, OptionalLong length, CompletableFuture<Body.Digests> result) {
    this.digests = digests;
    this.concurrent = length.orElse(Long.MAX_VALUE) >= LONG_BYTES_MIN;
    this.result = result;
  }

  static Body.Digests digests(BodyDigests.Computed computed) {
    return new Body.Digests(computed.length(), Optional.of(computed.checksum()), computed.md5Hex());
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  /** The pieces on their way to one digest, in order. */
  private final class Lane {
    private final Consumer<byte[]> digest;
    private CompletableFuture<Void> latest = COMPLETED;

    Lane(Consumer<byte[]> digest) {
      this.digest = digest;
    }

    CompletableFuture<Void> add(byte[] piece) {
      if (!latest.isDone() || (concurrent && DigestThreads.SHARED.hasIdle())) {
        latest = latest.thenRunAsync(() -> digest.accept(piece), DigestThreads.SHARED);
      } else {
        digest.accept(piece);
      }
      return latest;
    }
  }

  /** Passes bytes from the inlet to the outlet. */
  private final class Logic extends GraphStageLogic {
    private final List<Lane> lanes = digests.digests().stream().map(Lane::new).toList();

    /** The pending digests, in order. */
    private final ArrayDeque<CompletableFuture<Void>> pending = new ArrayDeque<>();

    private final AsyncCallback<Done> digested = createAsyncCallback(done -> pullOrComplete());
    private boolean ended;

    private Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              attempt(() -> forward(grab(in)));
            }

            @Override
            public void onPull() {
              pullOrComplete();
            }

            @Override
            public void onUpstreamFinish() {
              ended = true;
              pullOrComplete();
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
              fail(failure);
            }
          });
    }

    private void forward(ByteString bytes) {
      digests.admit(bytes.size());
      var array = bytes.toArrayUnsafe();
      var added = new CompletableFuture<?>[lanes.size()];
      Arrays.setAll(added, lane -> lanes.get(lane).add(array));
      pending.add(CompletableFuture.allOf(added));
      push(out, ByteString.fromArrayUnsafe(array));
    }

    /** Pulls more data or completes the stage, unless it must wait for digests. */
    private void pullOrComplete() {
      while (!pending.isEmpty() && pending.getFirst().isDone()) {
        var digested = pending.removeFirst();
        if (digested.isCompletedExceptionally()) {
          fail(digested.exceptionNow());
          return;
        }
      }
      if (pending.size() >= PENDING_MAX || (ended && !pending.isEmpty())) {
        pending.getFirst().whenComplete((done, failure) -> digested.invoke(Done.getInstance()));
      } else if (ended) {
        attempt(this::finish);
      } else if (isAvailable(out) && !hasBeenPulled(in)) {
        pull(in);
      }
    }

    private void finish() {
      result.complete(DigestStage.digests(digests.finish()));
      completeStage();
    }

    private void attempt(Runnable step) {
      try {
        step.run();
      } catch (RuntimeException failed) {
        fail(failed);
      }
    }

    private void fail(Throwable failure) {
      result.completeExceptionally(failure);
      failStage(failure);
    }

    @Override
    public void postStop() {
      // Also called after cancellation and when the actor system stops.
      result.completeExceptionally(new S3Exception(S3Error.IncompleteBody));
    }
  }
}
