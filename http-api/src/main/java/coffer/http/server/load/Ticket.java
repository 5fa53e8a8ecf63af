package coffer.http.server.load;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.object.Plaintext;
import coffer.store.object.TransferPace;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The way of one request through the lanes. It is in one at a time, and leaves it before it waits
 * for another, so that requests cannot wait for each other. Thread-safe.
 */
final class Ticket implements Turn {
  /** A chunk of ciphertext, and the segment that is being filled. */
  private static final long UPLOAD_BYTES_MAX = 1_089 << 10;

  /** The chunk that is being sent, and two that are read ahead. */
  private static final long DOWNLOAD_BYTES_MAX = 3_073 << 10;

  private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

  /** The time for the end of a connection to show, once the bytes before it have been read. */
  private static final Executor AFTER_NEXT_READ =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final Lanes lanes;
  private final Applicant applicant;
  private volatile @Nullable AdmittedTransfer current;

  Ticket(Lanes lanes, Applicant applicant) {
    this.lanes = lanes;
    this.applicant = applicant;
  }

  /** Waits for the lane that the request's head calls for. */
  CompletionStage<Void> begin(S3Request request) {
    long length =
        switch (request.entity()) {
          case Entity.Whole(var content) -> content.size();
          case Entity.Streamed body -> body.length().orElseGet(() -> decodedLength(request));
        };
    if (length > Lanes.SMALL_BYTES_MAX) {
      return enter(lanes.forTransfer(length), uploadBytes(length), /* download= */ false);
    }
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    return enter(reads ? lanes.reads() : lanes.writes(), 0, /* download= */ false);
  }

  /** Over HTTPS, boto3 declares only this length. A body that is longer fails. */
  private static long decodedLength(S3Request request) {
    return request
        .headers()
        .first("x-amz-decoded-content-length")
        .filter(LENGTH.asMatchPredicate())
        .map(Long::parseLong)
        .orElse(Long.MAX_VALUE);
  }

  private static long uploadBytes(long length) {
    return Math.min(length, UPLOAD_BYTES_MAX - Lanes.SMALL_BYTES_MAX) + Lanes.SMALL_BYTES_MAX;
  }

  @Override
  public CompletionStage<Void> download(long length) {
    return transfer(length, Math.min(length, DOWNLOAD_BYTES_MAX), /* download= */ true);
  }

  @Override
  public TransferPace pace() {
    return admitted();
  }

  @Override
  public CompletionStage<Plaintext> copy(long length, Supplier<CompletionStage<Plaintext>> source) {
    return transfer(
            length,
            Math.min(length, DOWNLOAD_BYTES_MAX) + uploadBytes(length),
            /* download= */ false)
        .thenCompose(admitted -> source.get())
        .thenApply(
            plaintext ->
                plaintext instanceof Plaintext.Streamed(var bytes)
                    ? new Plaintext.Streamed(bytes.via(TimedBody.copy(admitted())))
                    : plaintext);
  }

  private CompletionStage<Void> transfer(long length, long memory, boolean download) {
    if (length <= Lanes.SMALL_BYTES_MAX) {
      return CompletableFuture.completedFuture(null);
    }
    leave();
    return enter(lanes.forTransfer(length), memory, download);
  }

  private CompletionStage<Void> enter(Lane lane, long memory, boolean download) {
    var span = Span.begin(Step.QUEUE);
    var entry = lane.enter(applicant, memory);
    return RequestScope.keep(span.watch(entry.admitted()))
        .thenRun(() -> current = new AdmittedTransfer(lane, entry, download));
  }

  private AdmittedTransfer admitted() {
    return Objects.requireNonNull(current);
  }

  /** The admitted request, with a body that is timed. */
  S3Request timed(S3Request request, long now) {
    if (request.entity() instanceof Entity.Streamed(var length, var bytes, var materializer)) {
      boolean mayHaveLeft =
          admitted().holdsMemory() && now - applicant.arrivedAt() >= Lane.NOTABLE_WAIT_NANOS;
      var timed = (mayHaveLeft ? whileConnected(bytes) : bytes).via(TimedBody.upload(admitted()));
      return request.with(
          request.contentLength(), new Entity.Streamed(length, timed, materializer));
    }
    return request;
  }

  /**
   * A client that gave up in the queue may have left its whole body in the socket, which hides that
   * it has gone. That body would overwrite what the client has written since.
   */
  private Source<ByteString, ?> whileConnected(Source<ByteString, ?> body) {
    Supplier<Source<ByteString, NotUsed>> end =
        () ->
            applicant.connection().isClosed()
                ? Source.failed(
                    new S3Exception(
                        S3Error.IncompleteBody, "The client left while it was waiting."))
                : Source.empty();
    return body.concatLazy(
        Source.lazyCompletionStageSource(
            () -> CompletableFuture.supplyAsync(end, AFTER_NEXT_READ)));
  }

  /** The response, with whose end the request leaves. */
  S3Response ending(S3Response response) {
    var last = admitted();
    if (last.holdsMemory()
        && response.content() instanceof S3Response.Streamed(var length, var bytes)) {
      var timed = new S3Response.Streamed(length, bytes.via(TimedBody.download(last)));
      return response.with(timed).whenSent(last::leave);
    }
    last.leave();
    return response;
  }

  /** Gives the place back, if the request has one. */
  void leave() {
    var last = current;
    if (last != null) {
      last.leave();
    }
  }
}
