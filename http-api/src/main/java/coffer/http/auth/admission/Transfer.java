package coffer.http.auth.admission;

import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.stage.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The end of a request that holds {@link TransferSlots}. */
final class Transfer {
  /** A body up to this size needs no buffers. */
  private static final long SMALL_BYTES_MAX = 64 * 1024;

  /** A response whose client has left is never run. */
  private static final Duration BEGIN_MAX = Duration.ofSeconds(2);

  private Transfer() {}

  /** Whether a request can move a large object. The size of a download is not known yet. */
  static boolean isPossible(S3Request request) {
    return request.method().equals("GET") && request.key().isPresent()
        || request.headers().has("x-amz-copy-source")
        || request.entity() instanceof Entity.Streamed body
            && body.length().orElse(Long.MAX_VALUE) > SMALL_BYTES_MAX;
  }

  /** The response, which completes {@code ended} when it has been sent. */
  static S3Response watched(S3Response response, CompletableFuture<Boolean> ended) {
    if (!(response.content() instanceof S3Response.Streamed(var length, var bytes))
        || length == 0) {
      ended.complete(true);
      return response;
    }
    var begun = new CompletableFuture<NotUsed>();
    Timeouts.SHARED.unless(begun, BEGIN_MAX.toNanos(), () -> ended.complete(true));
    Source<ByteString, NotUsed> watched =
        bytes.watchTermination(
            (nothing, end) -> {
              begun.complete(nothing);
              end.whenComplete((done, failure) -> ended.complete(true));
              return nothing;
            });
    return response.with(new S3Response.Streamed(length, watched));
  }
}
