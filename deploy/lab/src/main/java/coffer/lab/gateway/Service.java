package coffer.lab.gateway;

import java.util.List;
import java.util.Locale;

/**
 * The services behind the lab's endpoints. Their SDKs read errors only in the service's own form.
 */
public enum Service {
  S3("InternalError"),
  KMS("KMSInternalException"),
  STS("InternalFailure"),
  IAM("ServiceFailure"),
  SQS("InternalFailure");

  private final String internalError;

  Service(String internalError) {
    this.internalError = internalError;
  }

  /** Returns the service that a request is signed for. */
  static Service of(MessageHead request) {
    var credential = request.header("authorization", "") + request.parameter("X-Amz-Credential");
    for (var service : values()) {
      if (credential.contains("/" + service.name().toLowerCase(Locale.ROOT) + "/aws4_request")) {
        return service;
      }
    }
    // Calls such as AssumeRoleWithWebIdentity have no signature.
    boolean form =
        request.header("content-type", "").startsWith("application/x-www-form-urlencoded");
    return form && credential.isEmpty() && request.word(1).equals("/") ? STS : S3;
  }

  /**
   * Returns the response with which this service tells what S3 tells with an error.
   *
   * @param id of the request
   */
  ErrorResponse response(ServiceError error, MessageHead request, String id) {
    boolean throttles = error == ServiceError.SLOW_DOWN;
    if (this == S3 || !(throttles || error == ServiceError.INTERNAL_ERROR)) {
      return error.response(id);
    }
    boolean json = request.header("x-amz-target").isPresent();
    var throttling = json ? "ThrottlingException" : "Throttling";
    var code = throttles ? throttling : internalError;
    var message = throttles ? "Rate exceeded" : "An internal error occurred.";
    var body =
        json
            ? "{\"__type\":\"%s\",\"message\":\"%s\"}".formatted(code, message)
            : """
            <ErrorResponse><Error><Type>%s</Type><Code>%s</Code><Message>%s</Message></Error>\
            <RequestId>%s</RequestId></ErrorResponse>\
            """
                .formatted(throttles ? "Sender" : "Receiver", code, message, id);
    var jsonType = this == KMS ? "application/x-amz-json-1.1" : "application/x-amz-json-1.0";
    var headers =
        List.of("x-amzn-RequestId: " + id, "Content-Type: " + (json ? jsonType : "text/xml"));
    return throttles
        ? new ErrorResponse(400, "Bad Request", code, headers, body)
        : new ErrorResponse(500, "Internal Server Error", code, headers, body);
  }
}
