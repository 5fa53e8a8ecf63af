package coffer.http;

import coffer.http.admin.AdminEndpoint;
import coffer.http.control.ControlEndpoint;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.iam.SignOnEndpoint;
import coffer.http.iam.StsForm;
import coffer.http.kms.KmsEndpoint;
import coffer.http.sqs.SqsEndpoint;
import coffer.http.wire.Addressing;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.stage.RequestScope;
import coffer.metrics.Metrics;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Holds requests back while the node lacks a change of keys, users or policies, which may be a
 * revocation, and refuses them if it does not catch up. Unsigned requests for the node's own pages
 * pass, so that probes and the status still tell what is wrong.
 */
public final class RevocationGate {
  private static final String MESSAGE =
      "This node lacks recent changes of keys and policies. Try again, or use another node.";

  private final Function<S3Request, CompletionStage<S3Response>> handler;
  private final Supplier<Optional<CompletionStage<Boolean>>> catchingUp;
  private final CountedResponses responses;
  private final Executor threads;

  /**
   * @param catchingUp empty while the node is current; otherwise tells whether it has caught up
   * @param threads continue the requests that have waited
   */
  public RevocationGate(
      Function<S3Request, CompletionStage<S3Response>> handler,
      Supplier<Optional<CompletionStage<Boolean>>> catchingUp,
      Metrics metrics,
      Clock clock,
      Executor threads) {
    this.handler = handler;
    this.catchingUp = catchingUp;
    this.responses = new CountedResponses(metrics, clock);
    this.threads = threads;
  }

  /** Handles a request; the stage never fails. */
  public CompletionStage<S3Response> handle(S3Request request) {
    var wait = catchingUp.get();
    if (wait.isEmpty() || needsNoKeys(request)) {
      return handler.apply(request);
    }
    var scope = RequestScope.current();
    return wait.get()
        .thenComposeAsync(
            current ->
                RequestScope.call(scope, () -> current ? handler.apply(request) : refuse(request)),
            threads);
  }

  private static boolean needsNoKeys(S3Request request) {
    return MinioPaths.isProbe(request)
        || (Addressing.isOfNode(request)
            && !request.rawPath().startsWith(SignOnEndpoint.PATH)
            && !request.headers().first("authorization").orElse("").startsWith("AWS")
            && !request.query().has("X-Amz-Signature"));
  }

  private CompletionStage<S3Response> refuse(S3Request request) {
    var failure = new S3Exception(S3Error.ServiceUnavailable, MESSAGE);
    return responses.respond(
        "None",
        request,
        () -> CompletableFuture.failedFuture(failure),
        _ -> refusal(request, failure));
  }

  /** The error in the format of the API that the request is for. */
  private static S3Response refusal(S3Request request, S3Exception failure) {
    if (SqsEndpoint.isIn(request)) {
      return SqsEndpoint.refusal(request, failure);
    }
    if (Addressing.isOfNode(request)) {
      return request.rawPath().startsWith(SignOnEndpoint.PATH)
          ? AccountServices.stsRefusal(request, failure)
          : AdminEndpoint.refusal(request, failure);
    }
    if (request.bucket().isEmpty() && (request.method().equals("POST") || StsForm.isIn(request))) {
      return request.headers().has("x-amz-target")
          ? KmsEndpoint.refusal(failure)
          : AccountServices.stsRefusal(request, failure);
    }
    return ControlEndpoint.isIn(request)
        ? ControlEndpoint.refusal(failure, request)
        : CountedResponses.s3Refusal(request, failure);
  }
}
