package coffer.http.kms;

import coffer.http.auth.Authentication;
import coffer.http.auth.admission.RateRefusal;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsCallListener;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.operation.KmsOperation;
import coffer.kms.operation.KmsRequest;
import coffer.kms.service.KmsService;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP endpoint of the KMS API: {@code POST /} with {@code X-Amz-Target:
 * TrentService.<Operation>} and a JSON body. The operations are the classes in {@code
 * coffer.kms.operation}.
 */
public final class KmsEndpoint {
  /** The prefix of {@code X-Amz-Target}. */
  static final String TARGET_PREFIX = "TrentService.";

  /** Maximum size of a body; no valid KMS request comes close to it. */
  static final int BODY_BYTES_MAX = 256 * 1024;

  private static final Set<String> SERVICES = Set.of("kms");
  private static final Logger LOG = LoggerFactory.getLogger(KmsEndpoint.class);

  private final Authentication authentication;
  private final KmsService service;

  public KmsEndpoint(Authentication authentication, KmsService service) {
    this.authentication = authentication;
    this.service = service;
  }

  /**
   * Handles a request. Fails if it cannot be authenticated, see {@link #refusal}.
   *
   * @param target the value of {@code X-Amz-Target}
   */
  public CompletionStage<S3Response> handle(S3Request request, String target) {
    return authentication
        .readBody(request, SERVICES)
        .thenCompose(
            body -> {
              var caller = authentication.authenticate(request, SERVICES, body).caller();
              request.connection().admit(caller.principal());
              var origin =
                  new KmsCallListener.Origin(
                      request.remoteAddress(),
                      request.headers().first("user-agent").orElse(""),
                      request.requestId(),
                      caller.accessKeyId(),
                      request.tls());
              return answer(
                  target,
                  body,
                  KmsCallContext.direct(caller.principal(), origin, request.strictness()));
            });
  }

  /**
   * Handles an authenticated request. Never fails: errors become responses.
   *
   * @param target the value of {@code X-Amz-Target}
   */
  public CompletionStage<S3Response> answer(String target, byte[] body, KmsCallContext call) {
    return started(target, body, call)
        .handle((answer, failure) -> failure == null ? answer : refused(failure))
        .thenApply(response -> response.with("x-amzn-RequestId", call.origin().requestId()));
  }

  private CompletionStage<S3Response> started(String target, byte[] body, KmsCallContext call) {
    try {
      if (body.length > BODY_BYTES_MAX) {
        throw new KmsException(Code.SerializationException, "The request is too large.");
      }
      var name = isTarget(target) ? target.substring(TARGET_PREFIX.length()) : "";
      var operation =
          service
              .operation(name)
              .orElseThrow(() -> new KmsException(Code.UnknownOperationException, ""));
      return perform(operation, body, call);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private <Q extends KmsRequest, R> CompletionStage<S3Response> perform(
      KmsOperation<Q, R> operation, byte[] body, KmsCallContext call) {
    var request = KmsJson.read(body, operation.requestType());
    return service
        .perform(operation, request, call)
        .thenApply(answer -> JsonResponse.of(200, answer));
  }

  /**
   * The response to a request that could not be authenticated, in the error format of AWS's JSON
   * services.
   */
  public static S3Response refusal(Throwable failure) {
    if (!(failure instanceof S3Exception refused)) {
      return refused(failure);
    }
    int status = refused.error().status() >= 500 ? refused.error().status() : 400;
    var message = refused.getMessage() == null ? "" : refused.getMessage();
    if (RateRefusal.is(refused)) {
      return JsonResponse.error(400, "ThrottlingException", message);
    }
    return switch (refused.error()) {
      case InvalidAccessKeyId, InvalidToken ->
          JsonResponse.error(
              status,
              "UnrecognizedClientException",
              "The security token included in the request is invalid.");
      case ExpiredToken ->
          JsonResponse.error(
              status,
              "ExpiredTokenException",
              "The security token included in the request is expired");
      case SignatureDoesNotMatch, RequestTimeTooSkewed, XAmzContentSHA256Mismatch ->
          JsonResponse.error(status, "InvalidSignatureException", message);
      case AccessDenied ->
          JsonResponse.error(
              status, "MissingAuthenticationTokenException", "Missing Authentication Token");
      case AuthorizationHeaderMalformed, AuthorizationQueryParametersError ->
          JsonResponse.error(status, "IncompleteSignatureException", message);
      case AccountProblem -> JsonResponse.error(status, "AccessDeniedException", message);
      case InternalError, ServiceUnavailable, SlowDown ->
          JsonResponse.error(status, "KMSInternalException", message);
      default -> JsonResponse.error(status, "ValidationException", message);
    };
  }

  private static S3Response refused(Throwable failure) {
    if (S3Errors.cause(failure) instanceof KmsException refusal) {
      return error(refusal);
    }
    LOG.error("a KMS request failed", failure);
    return error(new KmsException(Code.KMSInternalException, "The request failed."));
  }

  private static S3Response error(KmsException refusal) {
    var message = refusal.getMessage() == null ? "" : refusal.getMessage();
    return JsonResponse.error(refusal.httpStatus(), refusal.code().name(), message);
  }

  /** Whether the header {@code x-amz-target} names an operation of KMS. */
  public static boolean isTarget(String target) {
    return target.startsWith(TARGET_PREFIX);
  }
}
