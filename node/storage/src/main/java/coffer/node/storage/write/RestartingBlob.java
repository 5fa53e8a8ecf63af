package coffer.node.storage.write;

import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.TimeLimits;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A blob that outlives the loss of its quorum, any number of times. It reads what it has accepted
 * back from the remains, writes that as a new blob, and goes on there; the caller waits meanwhile.
 * The new blob has its own id, so no piece of the old one can be mistaken for one of it.
 *
 * <p>Any thread may call it. Its mutable state belongs to the tasks of {@link #serial}.
 */
final class RestartingBlob implements BlobWriter {
  private static final Logger LOG = LoggerFactory.getLogger(RestartingBlob.class);

  /** A restart that fails is repeated once, when its cause has had this time to become known. */
  static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final Supplier<QuorumWriter> opener;
  private final Consumer<String> discard;
  private final TimeLimits timer;
  private final SerialExecutor serial = SerialExecutor.direct(this::fail);
  private final CompletableFuture<Void> durable = new CompletableFuture<>();

  /** The chunks that no writer has accepted, in order. */
  private final Deque<Pending> pending = new ArrayDeque<>();

  /** The checksum of the accepted chunks: nothing else would tell that a decoding went wrong. */
  private final ShardSums.Sum sum = new ShardSums.Sum();

  private volatile QuorumWriter writer;
  private @Nullable Rewrite restart;
  private @Nullable StoreException failure;
  private int appended;
  private int accepted;
  private boolean finishing;

  private record Pending(
      int number, SharedArray chunk, int sum, CompletableFuture<Void> accepted) {}

  /**
   * @param opener starts the blob anew, with the redundancy of that moment
   * @param discard deletes all pieces of a blob that another has replaced
   */
  RestartingBlob(
      QuorumWriter first,
      Supplier<QuorumWriter> opener,
      Consumer<String> discard,
      TimeLimits timer) {
    this.opener = opener;
    this.discard = discard;
    this.timer = timer;
    writer = first;
    serial.execute(this::watch);
  }

  private void watch() {
    whenDone(
        writer.remains(),
        (remains, failed) -> {
          if (failed != null) {
            fail(failed);
          } else {
            LOG.debug("blob {} lost its quorum after {} chunks, and restarts", blobId(), accepted);
            restart(remains, /* repeats= */ true);
          }
        });
  }

  private void restart(BlobRemains remains, boolean repeats) {
    restart = new Rewrite(opener.get(), remains, repeats);
    restart.copy(List.of());
  }

  /** Handles the end of a stage, unless the blob has failed by then. */
  private <T extends @Nullable Object> void whenDone(
      CompletionStage<T> stage, BiConsumer<T, @Nullable Throwable> handler) {
    stage.whenComplete(
        (value, failed) ->
            serial.execute(
                () -> {
                  if (failure == null) {
                    handler.accept(value, failed);
                  }
                }));
  }

  @Override
  public String blobId() {
    return writer.blobId();
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length) {
    return append(bytes, length, unused -> {});
  }

  @Override
  public CompletionStage<Void> append(byte[] bytes, int length, Consumer<byte[]> reuse) {
    return append(new SharedArray(bytes, length, reuse));
  }

  @Override
  public CompletionStage<Void> append(SharedArray chunk) {
    var done = new CompletableFuture<Void>();
    // The caller has just filled the array, so the sum is cheapest now.
    int chunkSum = chunk.sum();
    serial.execute(
        () -> {
          if (failure != null) {
            done.completeExceptionally(failure);
            return;
          }
          pending.add(new Pending(appended++, chunk, chunkSum, done));
          if (restart == null) {
            offer(pending.getLast());
          }
        });
    return done;
  }

  @Override
  public boolean usesSums() {
    return true;
  }

  private void offer(Pending next) {
    onSuccess(writer.append(next.chunk.share()), () -> acceptUpTo(next.number));
  }

  /** Goes on when a stage of the present writer succeeds. After a failure, its remains do. */
  private void onSuccess(CompletionStage<Void> stage, Runnable next) {
    var from = writer;
    whenDone(
        stage,
        (_, failed) -> {
          if (failed == null && restart == null && from.equals(writer)) {
            next.run();
          }
        });
  }

  private void acceptUpTo(int number) {
    for (; accepted <= number; accepted++) {
      var first = pending.removeFirst();
      sum.add(first.sum);
      first.chunk.release();
      first.accepted.complete(null);
    }
  }

  @Override
  public void pause() {
    serial.execute(() -> writer.pause());
  }

  @Override
  public CompletionStage<Void> finish() {
    serial.execute(
        () -> {
          finishing = true;
          if (restart == null && failure == null) {
            end();
          }
        });
    return durable;
  }

  private void end() {
    onSuccess(
        writer.finish(),
        () -> {
          acceptUpTo(appended - 1);
          durable.complete(null);
        });
  }

  @Override
  public void abandon() {
    serial.execute(() -> fail(new StoreException(Failure.UNAVAILABLE)));
  }

  private void fail(Throwable cause) {
    if (failure != null) {
      return;
    }
    var error = StorageFailures.of(cause);
    failure = error;
    writer.abandon();
    if (restart != null) {
      restart.next.abandon();
    }
    while (!pending.isEmpty()) {
      pending.removeFirst().accepted.completeExceptionally(error);
    }
    durable.completeExceptionally(error);
  }

  /** The copying of the accepted chunks to a new writer, one at a time. */
  private final class Rewrite {
    private final QuorumWriter next;
    private final BlobRemains remains;
    private final boolean repeats;
    private final ShardSums.Sum copiedSum = new ShardSums.Sum();
    private int copied;

    Rewrite(QuorumWriter next, BlobRemains remains, boolean repeats) {
      this.next = next;
      this.remains = remains;
      this.repeats = repeats;
    }

    /**
     * @param read the next chunks, as far as they have been read
     */
    void copy(List<byte[]> read) {
      if (copied == accepted) {
        proceed();
      } else if (read.isEmpty()) {
        whenDone(remains.read(copied), this::wasRead);
      } else {
        var chunk = read.getFirst();
        copied++;
        copiedSum.add(chunk, chunk.length);
        // The last chunk finishes the blob, which must not happen with wrong bytes.
        if (copied == accepted && copiedSum.value() != sum.value()) {
          throw new IllegalStateException("blob " + blobId() + " was read back with other bytes");
        }
        step(next.append(chunk, chunk.length), () -> copy(read.subList(1, read.size())));
      }
    }

    private void wasRead(List<byte[]> read, @Nullable Throwable failed) {
      if (failed == null && !read.isEmpty()) {
        copy(read);
      } else {
        LOG.debug("blob {} cannot be read back", blobId(), failed);
        fail(new StoreException(Failure.UNAVAILABLE));
      }
    }

    /** The old blob goes only when the new one has got further, so that restarts cannot loop. */
    private void proceed() {
      var first = pending.peek();
      if (first != null) {
        step(next.append(first.chunk.share()), () -> takeOver(1));
      } else if (finishing) {
        step(next.finish(), () -> takeOver(0));
      } else {
        takeOver(0);
      }
    }

    private void step(CompletionStage<Void> stage, Runnable then) {
      whenDone(
          stage,
          (_, failed) -> {
            if (failed == null) {
              then.run();
            } else if (repeats) {
              LOG.debug("blob {} could not restart: {}", blobId(), Reason.of(failed));
              whenDone(next.remains(), (_, lasting) -> repeat(lasting));
            } else {
              fail(failed);
            }
          });
    }

    /**
     * @param lasting the error of a writer that has no remains, as on a full drive
     */
    private void repeat(@Nullable Throwable lasting) {
      if (lasting != null) {
        fail(lasting);
        return;
      }
      next.abandon();
      var paused = new CompletableFuture<Void>();
      whenDone(paused, (_, _) -> restart(remains, /* repeats= */ false));
      timer.unless(durable, RETRY_PAUSE.toNanos(), () -> paused.complete(null));
    }

    private void takeOver(int further) {
      var lost = writer;
      writer = next;
      restart = null;
      lost.abandon();
      if (!lost.blobId().equals(next.blobId())) {
        discard.accept(lost.blobId());
      }
      acceptUpTo(accepted + further - 1);
      watch();
      pending.forEach(RestartingBlob.this::offer);
      if (finishing) {
        end();
      }
    }
  }
}
