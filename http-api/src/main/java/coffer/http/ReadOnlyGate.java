package coffer.http;

import coffer.http.control.ControlEndpoint;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Addressing;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.metrics.Metrics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Refuses uploads to a node that was started for reading, before their bodies are sent. All other
 * changes are refused by the index.
 */
public final class ReadOnlyGate {
  public static final String MESSAGE =
      "The store was started for reading only, because its disk is full or read-only.";

  private final Function<S3Request, CompletionStage<S3Response>> handler;
  private final CountedResponses responses;

  public ReadOnlyGate(Function<S3Request, CompletionStage<S3Response>> handler, Metrics metrics) {
    this.handler = handler;
    this.responses = new CountedResponses(metrics);
  }

  /** Handles a request; the stage never fails. */
  public CompletionStage<S3Response> handle(S3Request request) {
    if (!request.method().equals("PUT")
        || Addressing.isOfNode(request)
        || ControlEndpoint.isIn(request)) {
      return handler.apply(request);
    }
    var failure = new S3Exception(S3Error.ServiceUnavailable, MESSAGE);
    return responses.respond(
        "None",
        request,
        () -> CompletableFuture.failedFuture(failure),
        _ -> CountedResponses.s3Refusal(request, failure));
  }
}
