package coffer.http.iam;

import coffer.http.auth.admission.RateRefusal;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import coffer.store.text.XmlWriter;

/**
 * An error with a code of the AWS page "Common Errors" of the STS API reference and the message of
 * STS.
 */
public record StsError(int status, String code, String message) {
  /** Who is to blame. */
  public String fault() {
    return status < 500 ? "Sender" : "Receiver";
  }

  /** The error as all services of the query protocol write it. */
  public XmlWriter xml(String namespace, String requestId) {
    return XmlWriter.document("ErrorResponse", namespace)
        .open("Error")
        .text("Type", fault())
        .text("Code", code)
        .text("Message", message)
        .close()
        .text("RequestId", requestId);
  }

  /** Translates a failure of the signature, the body or the store. */
  public static StsError of(S3Exception refused, S3Request request) {
    var message = refused.getMessage() == null ? refused.error().message() : refused.getMessage();
    if (RateRefusal.is(refused)) {
      return new StsError(400, "Throttling", message);
    }
    return switch (refused.error()) {
      case InvalidAccessKeyId, InvalidToken ->
          new StsError(
              403,
              "InvalidClientTokenId",
              "The security token included in the request is invalid.");
      case ExpiredToken ->
          new StsError(
              403, "ExpiredToken", "The security token included in the request is expired");
      case RequestTimeTooSkewed -> new StsError(403, "SignatureDoesNotMatch", skewed(refused));
      case SignatureDoesNotMatch, XAmzContentSHA256Mismatch ->
          new StsError(403, "SignatureDoesNotMatch", message);
      case AccessDenied ->
          isSigned(request)
              ? new StsError(400, "IncompleteSignature", message)
              : new StsError(
                  403, "MissingAuthenticationToken", "Request is missing Authentication Token");
      case AuthorizationHeaderMalformed, AuthorizationQueryParametersError ->
          refused.details().containsKey("Region")
              ? new StsError(
                  403,
                  "SignatureDoesNotMatch",
                  "Credential should be scoped to a valid region: "
                      + refused.details().get("Region"))
              : new StsError(400, "IncompleteSignature", message);
      case AccountProblem -> new StsError(403, "AccessDenied", message);
      case InternalError -> new StsError(500, "InternalFailure", message);
      case ServiceUnavailable, SlowDown -> new StsError(503, "ServiceUnavailable", message);
      default ->
          new StsError(
              refused.error() == S3Error.MethodNotAllowed ? 405 : 400, "ValidationError", message);
    };
  }

  private static boolean isSigned(S3Request request) {
    return request.headers().has("authorization") || request.query().has("X-Amz-Signature");
  }

  private static String skewed(S3Exception refused) {
    return "Signature expired or not yet current: the request was signed at "
        + refused.details().get("RequestTime")
        + ", and it is "
        + refused.details().get("ServerTime")
        + " (15 min. are allowed)";
  }
}
