package coffer.http;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.server.ErrorResponse;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The responses of operations that may take minutes. Like S3, Coffer sends status 200 and an XML
 * declaration after some seconds, then a space at regular intervals, which keeps clients and
 * proxies from closing the connection, and finally the document. This may be an {@code <Error>},
 * for which SDKs check the responses of these operations. See the AWS pages of CopyObject and
 * CompleteMultipartUpload.
 */
final class LongRunningResponses {
  /** The same as in MinIO; the AWS SDK for Java waits 30 s for the next byte. */
  private static final Duration INTERVAL_MAX = Duration.ofSeconds(10);

  /** The time to copy 5 GiB, the maximum size of a copy, at 1.5 MB/s. */
  private static final Duration TIME_MAX = Duration.ofHours(1);

  private static final ByteString DECLARATION =
      ByteString.fromString("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");

  private static final ByteString SPACE = ByteString.fromString(" ");

  private final Duration intervalMax;

  LongRunningResponses() {
    this(INTERVAL_MAX);
  }

  /**
   * @param intervalMax maximum time without data, before and during the response
   */
  LongRunningResponses(Duration intervalMax) {
    this.intervalMax = intervalMax;
  }

  /**
   * Returns the response, or a stream if it takes too long and the operation has offered headers.
   *
   * @param response the response of the operation; never fails
   */
  CompletionStage<S3Response> keepAlive(
      S3Request request, CompletionStage<S3Response> response, EarlyHeaders early) {
    var whole = response.toCompletableFuture();
    if (whole.isDone()) {
      return response;
    }
    var first = new CompletableFuture<S3Response>();
    whole.thenAccept(first::complete);
    Timeouts.SHARED.unless(
        first,
        intervalMax.toNanos(),
        () ->
            early.demand().thenAccept(headers -> first.complete(stream(request, whole, headers))));
    return first;
  }

  private S3Response stream(
      S3Request request, CompletableFuture<S3Response> whole, Map<String, String> headers) {
    var last = whole.copy();
    Timeouts.SHARED.unless(last, TIME_MAX.toNanos(), () -> last.complete(timedOut(request)));
    Source<ByteString, NotUsed> bytes =
        Source.single(DECLARATION)
            .concat(
                Source.completionStage(last.thenApply(LongRunningResponses::withoutDeclaration)))
            .keepAlive(intervalMax, () -> SPACE);
    return new S3Response(
            200, Map.of("Content-Type", "application/xml"), new S3Response.Chunked(bytes))
        .withAll(headers);
  }

  private static S3Response timedOut(S3Request request) {
    return ErrorResponse.of(
        new S3Exception(S3Error.ServiceUnavailable), false, request.rawPath(), request.requestId());
  }

  /** Returns the document without its XML declaration, which has already been sent. */
  private static ByteString withoutDeclaration(S3Response response) {
    if (!(response.content() instanceof S3Response.Whole(var xml))) {
      return ByteString.emptyByteString();
    }
    var document = ByteString.fromArrayUnsafe(xml);
    int length = DECLARATION.size();
    return document.take(length).equals(DECLARATION) ? document.drop(length) : document;
  }
}
