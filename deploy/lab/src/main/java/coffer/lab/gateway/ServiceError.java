package coffer.lab.gateway;

import java.util.List;

/** The errors with which the gateway answers in place of S3, with their status and message. */
public enum ServiceError {
  SLOW_DOWN(503, "Slow Down", "SlowDown", "Please reduce your request rate."),
  SERVICE_UNAVAILABLE(
      503, "Service Unavailable", "ServiceUnavailable", "Service is unable to handle request."),
  INTERNAL_ERROR(
      500,
      "Internal Server Error",
      "InternalError",
      "We encountered an internal error. Please try again."),
  ACCESS_DENIED(403, "Forbidden", "AccessDenied", "Access Denied"),
  /** The error for expired credentials of STS. No fault answers with it. */
  EXPIRED_TOKEN(400, "Bad Request", "ExpiredToken", "The provided token has expired."),
  /** The loss of a race, which only requests with If-Match or If-None-Match can meet. */
  CONFLICT(
      409,
      "Conflict",
      "ConditionalRequestConflict",
      "The conditional request cannot succeed due to a conflicting operation against this"
          + " resource."),
  /** The failure of an operation after S3 has sent its status. */
  LATE_INTERNAL_ERROR(200, "OK", INTERNAL_ERROR.code, INTERNAL_ERROR.message);

  /** What S3 sends between the status and the result of a long operation. */
  private static final String KEEP_ALIVE = "    ";

  private final int status;
  private final String reason;
  private final String code;
  private final String message;

  ServiceError(int status, String reason, String code, String message) {
    this.status = status;
    this.reason = reason;
    this.code = code;
    this.message = message;
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }

  /** Returns the only operations that S3 answers in this way; empty if it may be any. */
  public List<String> operations() {
    return switch (this) {
      case CONFLICT -> S3Call.CONDITIONAL;
      case LATE_INTERNAL_ERROR -> S3Call.LATE;
      default -> List.of();
    };
  }

  /** Names the requests that {@link #operations} are, for people. */
  public String requests() {
    return String.join(", ", operations())
        + (this == CONFLICT ? ", each with If-Match or If-None-Match" : "");
  }

  /** Whether S3 may answer a request in this way. */
  boolean fits(S3Call call, MessageHead request) {
    boolean conditional =
        request.header("if-match").isPresent() || request.header("if-none-match").isPresent();
    return (operations().isEmpty() || operations().contains(call.operation()))
        && (this != CONFLICT || conditional);
  }

  /**
   * Returns the response of S3.
   *
   * @param id of the request, 16 characters of base 32 on AWS
   */
  ErrorResponse response(String id) {
    var hostId = "lab/" + id;
    var body =
        """
        <?xml version="1.0" encoding="UTF-8"?>
        %s<Error><Code>%s</Code><Message>%s</Message><RequestId>%s</RequestId><HostId>%s</HostId></Error>\
        """
            .formatted(status == 200 ? KEEP_ALIVE : "", code, message, id, hostId);
    var headers =
        List.of(
            "x-amz-request-id: " + id,
            "x-amz-id-2: " + hostId,
            "Content-Type: application/xml",
            "Server: AmazonS3");
    return new ErrorResponse(status, reason, code, headers, body);
  }
}
