package coffer.http.batch;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.stage.RequestScope;
import coffer.store.HeapShare;
import coffer.store.object.Plaintext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The memory and the pace of the bytes that the jobs of a node move. */
final class Transfers {
  /** A transfer of no more than one segment needs no stream. */
  private static final int SMALL_BYTES_MAX = 64 << 10;

  /** What a long copy holds in buffers. */
  private static final int TRANSFER_KIB_MAX = 4 << 10;

  /** The bytes that are paid for at a time. */
  private static final int STEP_BYTES = 1 << 20;

  /** How soon a transfer that waits for memory notices that its job is cancelled. */
  private static final Duration CANCEL_CHECK = Duration.ofSeconds(1);

  private static final Executor WAITERS =
      task -> Thread.ofVirtual().name("coffer-job-transfer").start(task);

  private final Materializer streams;
  private final Pace pace;
  private final FairShare memoryKib =
      new FairShare(Math.clamp(HeapShare.TRANSFERS.bytes() / 4 >> 10, TRANSFER_KIB_MAX, 1 << 20));

  Transfers(Materializer streams, Pace pace) {
    this.streams = streams;
    this.pace = pace;
  }

  /** The transfer of one request; closing it returns its memory. */
  Transfer begin(String account, Stop stop) {
    return new Transfer(account, stop);
  }

  /** Counts bytes that were not read through a transfer. */
  void pay(long bytes) {
    try {
      pace.take(bytes);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new S3Exception(S3Error.ServiceUnavailable);
    }
  }

  /** See {@link Transfers#begin}. */
  final class Transfer implements Turn, AutoCloseable {
    private final String account;
    private final Stop stop;
    private volatile int heldKib;
    private long passed;
    private long paid;
    private boolean hadPart;

    private Transfer(String account, Stop stop) {
      this.account = account;
      this.stop = stop;
    }

    @Override
    public CompletionStage<Void> download(long length) {
      if (length <= SMALL_BYTES_MAX) {
        return Turn.AT_ONCE.download(length);
      }
      int kib = (int) Math.min(2 * length >> 10, TRANSFER_KIB_MAX);
      return RequestScope.keep(CompletableFuture.runAsync(() -> reserve(kib), WAITERS));
    }

    private void reserve(int kib) {
      try {
        while (!memoryKib.tryAcquire(account, kib, CANCEL_CHECK)) {
          stop.requireWanted();
        }
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new S3Exception(S3Error.ServiceUnavailable);
      }
      heldKib = kib;
      stop.requireWanted();
    }

    /** As {@link #copy}, for the parts of an object, one after another. Blocks. */
    CompletionStage<Plaintext> nextPart(long length, Supplier<CompletionStage<Plaintext>> source) {
      if (hadPart) {
        close();
        passed = 0;
        paid = 0;
        stop.requireWanted();
        // A further part costs as much as a task, however small it is.
        pay(0);
      }
      hadPart = true;
      return copy(length, source);
    }

    @Override
    public CompletionStage<Plaintext> copy(
        long length, Supplier<CompletionStage<Plaintext>> source) {
      return download(length)
          .thenCompose(_ -> source.get())
          .thenApply(
              plaintext ->
                  plaintext instanceof Plaintext.Streamed(var bytes)
                      ? new Plaintext.Streamed(paced(bytes, length))
                      : plaintext);
    }

    /** Passes the content of a response on, piece by piece. Blocks. */
    void drain(S3Response response, Consumer<ByteString> sink) {
      switch (response.content()) {
        case S3Response.Whole(var bytes) -> sink.accept(ByteString.fromArrayUnsafe(bytes));
        case S3Response.Streamed(var length, var bytes) ->
            paced(bytes, length).runForeach(sink::accept, streams).toCompletableFuture().join();
        case S3Response.Empty _, S3Response.LengthOnly _, S3Response.Chunked _ -> {}
      }
    }

    private Source<ByteString, NotUsed> paced(Source<ByteString, NotUsed> bytes, long length) {
      return bytes
          .mapAsync(
              1,
              piece -> {
                passed += piece.size();
                if (passed <= paid) {
                  return CompletableFuture.completedFuture(piece);
                }
                long due = Math.min(passed + STEP_BYTES, length) - paid;
                paid += due;
                return CompletableFuture.supplyAsync(
                    () -> {
                      pay(due);
                      return piece;
                    },
                    WAITERS);
              })
          .via(stop.untilCancelled());
    }

    @Override
    public void close() {
      if (heldKib > 0) {
        memoryKib.release(account, heldKib);
        heldKib = 0;
      }
    }
  }
}
