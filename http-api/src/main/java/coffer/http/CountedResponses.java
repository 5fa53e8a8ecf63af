package coffer.http;

import coffer.http.auth.admission.RateRefusal;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.server.ErrorResponse;
import coffer.http.server.ErrorSubjects;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.metrics.Metrics;
import coffer.stage.RequestScope;
import coffer.store.bucket.BucketNames;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The responses of all handlers: failures become error responses, and each response is counted
 * under its operation.
 */
record CountedResponses(Metrics metrics) {
  /** Converts a failure to a response. */
  interface ErrorMapper {
    S3Response of(Throwable failure);
  }

  CompletionStage<S3Response> respond(
      String operation, S3Request request, Supplier<CompletionStage<S3Response>> handler) {
    return respond(
        operation,
        request,
        handler,
        failure -> s3Refusal(request, MinioPaths.explain(request, failure)));
  }

  CompletionStage<S3Response> respond(
      String operation,
      S3Request request,
      Supplier<CompletionStage<S3Response>> handler,
      ErrorMapper refusals) {
    request.facts().operation(operation);
    long start = System.nanoTime();
    CompletionStage<S3Response> answer;
    try {
      answer = RequestScope.keep(handler.get());
    } catch (RuntimeException failure) {
      answer = CompletableFuture.failedFuture(failure);
    }
    return answer
        .handle(
            (response, failure) -> {
              if (failure == null) {
                return CompletableFuture.completedFuture(
                    counted(operation, request, start, response));
              }
              var cause = S3Errors.cause(failure);
              var refusal = refusal(request, cause, refusals);
              // A tenant beyond its limit is neither an error of the node nor a sign of its
              // latency.
              return RateRefusal.is(cause)
                  ? RateRefusal.held(request, refusal)
                  : CompletableFuture.completedFuture(counted(operation, request, start, refusal));
            })
        .thenCompose(response -> response);
  }

  private static S3Response refusal(S3Request request, Throwable cause, ErrorMapper refusals) {
    try {
      return refusals.of(cause);
    } catch (RuntimeException fault) {
      return s3Refusal(request, S3Errors.forClient(fault));
    }
  }

  private S3Response counted(
      String operation, S3Request request, long startNanos, S3Response response) {
    var duration = Duration.ofNanos(System.nanoTime() - startNanos);
    metrics.countRequest(operation, response.status(), duration);
    metrics.timeRequest(operation, request.contentLength().orElse(0), duration);
    request
        .bucket()
        .ifPresent(name -> metrics.countBucketRequest(BucketNames.kindOf(name), response.status()));
    return response;
  }

  static S3Response s3Refusal(S3Request request, S3Exception refused) {
    request.facts().error(refused.error().code());
    boolean head = request.method().equals("HEAD");
    var named = ErrorSubjects.named(refused, request);
    return ErrorResponse.of(named, head, request.rawPath(), request.requestId());
  }
}
