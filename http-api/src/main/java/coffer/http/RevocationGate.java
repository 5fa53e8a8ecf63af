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
import coffer.metrics.Metrics;
import coffer.stage.RequestScope;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Holds requests back while the node lacks a change of keys, users or policies, which may be a
 * revocation, and refuses them if it does not catch up. Unsigned requests for the node's own pages
 * pass, so that probes and the status still tell what is wrong.
 *
 * <p>A node that does not hear from the region cannot know what it lacks. It refuses KMS, IAM and
 * STS after seconds, and all other requests once its keys have expired.
 */
public final class RevocationGate {
  private static final String MESSAGE =
      "This node lacks recent changes of keys and policies. Try again, or use another node.";

  private static final String UNCONFIRMED =
      "This node cannot confirm its keys and policies with the region. Use another node.";

  private final Function<S3Request, CompletionStage<S3Response>> handler;
  private final Keys keys;
  private final CountedResponses responses;
  private final Executor threads;

  /** What the node knows about its keys, users and policies. No method blocks. */
  public interface Keys {
    /** Empty while the node is current; otherwise tells whether it has caught up. */
    Optional<CompletionStage<Boolean>> catchingUp();

    /** Whether the region has confirmed them in the last seconds. */
    boolean confirmed();

    /** Tells whether it does so soon. */
    CompletionStage<Boolean> awaitConfirmation();

    /** Whether the last confirmation is too old even for a zone that is cut off. */
    boolean expired();
  }

  /**
   * @param threads continue the requests that have waited
   */
  public RevocationGate(
      Function<S3Request, CompletionStage<S3Response>> handler,
      Keys keys,
      Metrics metrics,
      Executor threads) {
    this.handler = handler;
    this.keys = keys;
    this.responses = new CountedResponses(metrics);
    this.threads = threads;
  }

  /** Handles a request; the stage never fails. */
  public CompletionStage<S3Response> handle(S3Request request) {
    if (keys.confirmed()
        || needsNoKeys(request)
        || !(isForKeyServices(request) || keys.expired())) {
      return whenCurrent(request);
    }
    return after(keys.awaitConfirmation(), request, this::whenCurrent, UNCONFIRMED);
  }

  private CompletionStage<S3Response> whenCurrent(S3Request request) {
    var wait = keys.catchingUp();
    return wait.isEmpty() || needsNoKeys(request)
        ? handler.apply(request)
        : after(wait.get(), request, handler, MESSAGE);
  }

  private CompletionStage<S3Response> after(
      CompletionStage<Boolean> wait,
      S3Request request,
      Function<S3Request, CompletionStage<S3Response>> next,
      String refusal) {
    var scope = RequestScope.current();
    return wait.thenComposeAsync(
        passed ->
            RequestScope.call(scope, () -> passed ? next.apply(request) : refuse(request, refusal)),
        threads);
  }

  /** KMS, IAM and STS, as {@link AccountServices} tells them from the rest. */
  private static boolean isForKeyServices(S3Request request) {
    if (Addressing.isOfNode(request)) {
      return request.rawPath().startsWith(SignOnEndpoint.PATH);
    }
    if (request.bucket().isPresent()) {
      return false;
    }
    return request.method().equals("POST")
        ? request.headers().first("x-amz-target").map(KmsEndpoint::isTarget).orElse(true)
        : StsForm.isIn(request);
  }

  private static boolean needsNoKeys(S3Request request) {
    return MinioPaths.isProbe(request)
        || (Addressing.isOfNode(request)
            && !request.rawPath().startsWith(SignOnEndpoint.PATH)
            && !request.headers().first("authorization").orElse("").startsWith("AWS")
            && !request.query().has("X-Amz-Signature"));
  }

  private CompletionStage<S3Response> refuse(S3Request request, String message) {
    var failure = new S3Exception(S3Error.ServiceUnavailable, message);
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
