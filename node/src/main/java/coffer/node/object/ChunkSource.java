package coffer.node.object;

import coffer.kms.stage.StageFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A stream of the plaintext of consecutive chunks of a blob, one element per chunk. Some chunks are
 * read ahead, and one is decrypted ahead. When the stream is cancelled, it releases all buffers,
 * including those of reads in progress as soon as they complete.
 */
final class ChunkSource extends GraphStage<SourceShape<ByteString>> {
  private final Outlet<ByteString> out = Outlet.create("plaintext");
  private final SourceShape<ByteString> shape = SourceShape.of(out);
  private final ReplicaReads copies;
  private final int first;
  private final int last;
  private final int inFlightMax;
  private final AtomicReference<@Nullable ByteString> begun = new AtomicReference<>();

  /**
   * @param last inclusive
   * @param inFlightMax number of chunks that are being read or wait for decryption
   */
  ChunkSource(ReplicaReads copies, int first, int last, int inFlightMax) {
    this.copies = copies;
    this.first = first;
    this.last = last;
    this.inFlightMax = inFlightMax;
  }

  /**
   * @param plain of the first chunk, which is not read again
   */
  ChunkSource(ReplicaReads copies, int first, int last, int inFlightMax, ByteString plain) {
    this(copies, first, last, inFlightMax);
    begun.set(plain);
  }

  @Override
  public SourceShape<ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  /** The result of reading a chunk. */
  private sealed interface Outcome {
    record Read(ReplicaReads.Chunk chunk) implements Outcome {}

    record Failed(Throwable cause) implements Outcome {}
  }

  private final class Logic extends GraphStageLogic {
    private final AsyncCallback<Done> arrived = createAsyncCallback(signal -> resume());
    private final AsyncCallback<ByteString> opened = createAsyncCallback(this::onOpened);
    private final AsyncCallback<Throwable> failed = createAsyncCallback(this::failStage);
    private final Deque<AtomicReference<@Nullable Outcome>> reads = new ArrayDeque<>();
    private volatile boolean stopped;
    private int next = first;
    private int emitted = first;
    private boolean opening;
    private @Nullable ByteString ready;

    private Logic() {
      super(shape);
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              resume();
            }
          });
    }

    @Override
    public void preStart() {
      ready = begun.getAndSet(null);
      if (ready != null) {
        next++;
      }
      readAhead();
    }

    @Override
    public void postStop() {
      stopped = true;
      reads.forEach(this::release);
      ready = null;
    }

    private void release(AtomicReference<@Nullable Outcome> read) {
      if (read.getAndSet(null) instanceof Outcome.Read(var chunk)) {
        copies.unused(chunk);
      }
    }

    private void readAhead() {
      while (reads.size() < inFlightMax && next <= last) {
        var read = new AtomicReference<@Nullable Outcome>();
        reads.add(read);
        copies
            .read(next++)
            .whenComplete(
                (chunk, failure) -> {
                  // Not sent with the signal, which stays in the actor's mailbox until it is
                  // processed.
                  read.set(failure == null ? new Outcome.Read(chunk) : new Outcome.Failed(failure));
                  if (stopped) {
                    release(read);
                  } else {
                    arrived.invoke(Done.getInstance());
                  }
                });
      }
    }

    private void resume() {
      emit();
      var outcome = ready != null || opening || reads.isEmpty() ? null : reads.getFirst().get();
      if (outcome != null) {
        reads.removeFirst();
        readAhead();
        switch (outcome) {
          case Outcome.Read(var chunk) -> open(chunk);
          case Outcome.Failed(var cause) -> failStage(StageFailure.cause(cause));
        }
      }
    }

    private void open(ReplicaReads.Chunk chunk) {
      CompletionStage<ByteString> plain = copies.open(chunk);
      var now = plain.toCompletableFuture();
      if (now.isDone() && !now.isCompletedExceptionally()) {
        onOpened(now.join());
        return;
      }
      opening = true;
      plain.whenComplete(
          (bytes, failure) -> {
            if (failure == null) {
              opened.invoke(bytes);
            } else {
              failed.invoke(StageFailure.cause(failure));
            }
          });
    }

    private void onOpened(ByteString plain) {
      opening = false;
      ready = plain;
      emit();
    }

    private void emit() {
      if (ready != null && isAvailable(out)) {
        push(out, ready);
        ready = null;
        if (emitted++ == last) {
          complete(out);
        }
      }
    }
  }
}
