package coffer.http.wire;

import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.wire.BodyBufferBudget.Sender;
import coffer.stage.Timeline;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The body of a request, either complete or as a stream. A body that arrived together with its head
 * is not turned into a stream, because creating and running one costs more than processing a few
 * kilobytes.
 */
public sealed interface Entity {

  /** The body as a stream, which can be run once. */
  Source<ByteString, ?> bytes();

  /**
   * Reads a small body completely. Fails with MaxMessageLengthExceeded if it exceeds {@code
   * maxBytes}, with SlowDown if there is not enough {@linkplain BodyBufferBudget memory}, and with
   * RequestTimeout if it takes too long. The dependents of a long body's stage run on the {@link
   * DocumentThreads}, and must not block.
   *
   * @param used the memory stays reserved while the dependents run, and until this stage completes
   */
  CompletionStage<byte[]> collect(int maxBytes, Sender sender, CompletionStage<?> used);

  /** Reads a small body of which little is kept after it has been parsed. */
  default CompletionStage<byte[]> collect(int maxBytes, Sender sender) {
    return collect(maxBytes, sender, CompletableFuture.completedFuture(true));
  }

  /** Reads a small body of an authenticated sender completely. */
  default CompletionStage<byte[]> collect(int maxBytes) {
    return collect(maxBytes, Sender.VERIFIED);
  }

  /** The refusal of a body that has more than {@code maxBytes}. */
  static S3Exception tooLong(int maxBytes) {
    return new S3Exception(
        S3Error.MaxMessageLengthExceeded,
        S3Error.MaxMessageLengthExceeded.message(),
        Map.of("MaxMessageLengthBytes", Integer.toString(maxBytes)));
  }

  /** A complete body. */
  record Whole(ByteString content) implements Entity {
    /** An empty body. */
    public static final Entity EMPTY = new Whole(ByteString.emptyByteString());

    @Override
    public Source<ByteString, ?> bytes() {
      return Source.single(content);
    }

    @Override
    public CompletionStage<byte[]> collect(int maxBytes, Sender sender, CompletionStage<?> used) {
      return content.size() > maxBytes
          ? CompletableFuture.failedFuture(tooLong(maxBytes))
          : CompletableFuture.completedFuture(content.toArrayUnsafe());
    }
  }

  /**
   * A body that is still being received.
   *
   * @param length the content length, if known
   * @param bytes the data; pulling it sends {@code 100 Continue}
   * @param materializer runs the stream, so that operations that read small bodies need no actor
   *     system
   */
  record Streamed(OptionalLong length, Source<ByteString, ?> bytes, Materializer materializer)
      implements Entity {
    private static final Duration COLLECTED_MIN = Duration.ofSeconds(20);

    /**
     * The minimum transfer rate: slow clients are tolerated, but slower ones would hold memory for
     * too long.
     */
    private static final long BYTES_PER_SECOND_MIN = 16 * 1024;

    public Streamed(Source<ByteString, ?> bytes, Materializer materializer) {
      this(OptionalLong.empty(), bytes, materializer);
    }

    @Override
    public CompletionStage<byte[]> collect(int maxBytes, Sender sender, CompletionStage<?> used) {
      return collect(maxBytes, sender, used, BodyBufferBudget.SHARED, COLLECTED_MIN);
    }

    CompletionStage<byte[]> collect(
        int maxBytes,
        Sender sender,
        CompletionStage<?> used,
        BodyBufferBudget memory,
        Duration collectedMin) {
      if (length.orElse(0) > maxBytes) {
        return CompletableFuture.failedFuture(tooLong(maxBytes));
      }
      int size = (int) length.orElse(maxBytes);
      var timeMax = collectedMin.plusSeconds(size / BYTES_PER_SECOND_MIN);
      var collected = new CompletableFuture<byte[]>();
      memory
          .reserve(size, sender)
          .whenComplete(
              (granted, refused) -> {
                if (refused != null) {
                  collected.completeExceptionally(refused);
                } else {
                  into(collected, size, timeMax)
                      .thenCompose(end -> used)
                      .whenComplete((end, failure) -> memory.release(size));
                }
              });
      return Timeline.keep(collected);
    }

    /** Reads the stream into an array and completes {@code collected} with it. */
    private CompletionStage<Boolean> into(
        CompletableFuture<byte[]> collected, int size, Duration timeMax) {
      return CompletableFuture.completedFuture(size)
          .thenCompose(
              bytesMax -> {
                var content = new Content(bytesMax);
                return bytes
                    .completionTimeout(timeMax)
                    .runForeach(content::add, materializer)
                    .thenApply(done -> content.bytes());
              })
          .thenCompose(
              content ->
                  CompletableFuture.supplyAsync(
                      () -> collected.complete(content), DocumentThreads.forLength(content.length)))
          .exceptionally(
              failure -> collected.completeExceptionally(refusal(S3Errors.cause(failure))));
    }

    private static Throwable refusal(Throwable failure) {
      return failure instanceof TimeoutException
          ? new S3Exception(S3Error.RequestTimeout)
          : failure;
    }
  }

  /** The received part of a body. */
  final class Content {
    private final byte[] bytes;
    private int filled;

    private Content(int bytesMax) {
      this.bytes = new byte[bytesMax];
    }

    private void add(ByteString piece) {
      if (piece.size() > bytes.length - filled) {
        throw tooLong(bytes.length);
      }
      System.arraycopy(piece.toArrayUnsafe(), 0, bytes, filled, piece.size());
      filled += piece.size();
    }

    private byte[] bytes() {
      return filled == bytes.length ? bytes : Arrays.copyOf(bytes, filled);
    }
  }
}
