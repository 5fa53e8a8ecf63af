package coffer.http.server.load;

import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.http.wire.Turn;
import coffer.kms.stage.RequestScope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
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

  private final Lanes lanes;
  private final Applicant applicant;
  private final LongSupplier nanoTime;
  private final AtomicReference<@Nullable Place> place = new AtomicReference<>();

  private record Place(Lane lane, Entry entry, Stopwatch watch) {}

  Ticket(Lanes lanes, Applicant applicant, LongSupplier nanoTime) {
    this.lanes = lanes;
    this.applicant = applicant;
    this.nanoTime = nanoTime;
  }

  /** Waits for the lane that the request's head calls for. */
  CompletionStage<Void> begin(S3Request request) {
    long length =
        switch (request.entity()) {
          case Entity.Whole(var content) -> content.size();
          case Entity.Streamed body -> body.length().orElse(Long.MAX_VALUE);
        };
    if (length > Lanes.SMALL_BYTES_MAX) {
      return enter(lanes.forTransfer(length), uploadBytes(length), 0);
    }
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    return enter(reads ? lanes.reads() : lanes.writes(), 0, 0);
  }

  private static long uploadBytes(long length) {
    return Math.min(length, UPLOAD_BYTES_MAX - Lanes.SMALL_BYTES_MAX) + Lanes.SMALL_BYTES_MAX;
  }

  @Override
  public CompletionStage<Void> download(long length) {
    return transfer(length, Math.min(length, DOWNLOAD_BYTES_MAX), 0);
  }

  @Override
  public CompletionStage<Void> copy(long length) {
    return transfer(length, Math.min(length, DOWNLOAD_BYTES_MAX) + uploadBytes(length), length);
  }

  private CompletionStage<Void> transfer(long length, long memory, long copied) {
    if (length <= Lanes.SMALL_BYTES_MAX) {
      return CompletableFuture.completedFuture(null);
    }
    leave(true);
    return enter(lanes.forTransfer(length), memory, copied);
  }

  private CompletionStage<Void> enter(Lane lane, long memory, long copied) {
    var entry = lane.enter(applicant, memory);
    return RequestScope.keep(entry.admitted())
        .thenRun(
            () -> {
              var watch = new Stopwatch(lane, nanoTime);
              watch.moved(copied);
              place.set(new Place(lane, entry, watch));
            });
  }

  /** The admitted request, with a body that is timed. */
  S3Request timed(S3Request request) {
    var now = place.get();
    if (now != null
        && request.entity() instanceof Entity.Streamed(var length, var bytes, var materializer)) {
      var timed = bytes.via(TimedBody.fromClient(now.watch));
      return request.with(
          request.contentLength(), new Entity.Streamed(length, timed, materializer));
    }
    return request;
  }

  /** The response, with whose end the request leaves. */
  S3Response ending(S3Response response) {
    var now = place.get();
    if (now == null
        || now.entry.bytes() == 0
        || !(response.content() instanceof S3Response.Streamed(var length, var bytes))) {
      leave(true);
      return response;
    }
    var timed = new S3Response.Streamed(length, bytes.via(TimedBody.toClient(now.watch)));
    return response.with(timed).whenSent(() -> leave(true));
  }

  /** Gives the place back, if the request has one. */
  void leave(boolean served) {
    var left = place.getAndSet(null);
    if (left != null) {
      left.watch.stop(served);
      left.lane.leave(left.entry);
    }
  }
}
