package coffer.http.observe.trail;

/** A request that CloudTrail refuses. */
final class TrailException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Code code;

  /** The errors, as AWS names them. */
  enum Code {
    AccessDeniedException,
    InvalidEventCategoryException,
    InvalidLookupAttributesException,
    InvalidMaxResultsException,
    InvalidNextTokenException,
    InvalidTimeRangeException,
    SerializationException,
    ServiceUnavailable,
    ThrottlingException,
    UnsupportedOperationException
  }

  TrailException(Code code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  Code code() {
    return code;
  }

  int status() {
    return code == Code.ServiceUnavailable ? 503 : 400;
  }

  String text() {
    return String.valueOf(getMessage());
  }
}
