package coffer.http.error;

import java.util.Map;

/**
 * An error response of the S3 API, which the front end throws to reject a request. The message is
 * returned to the client and never contains secrets. It has no stack trace, because it does not
 * indicate a fault of the server.
 */
public final class S3Exception extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final S3Error error;
  private final transient Map<String, String> details;

  /** Creates an exception with the default message. */
  public S3Exception(S3Error error) {
    this(error, error.message(), Map.of());
  }

  public S3Exception(S3Error error, String message) {
    this(error, message, Map.of());
  }

  /**
   * @param details further elements of the XML body, for example {@code ArgumentName}, {@code
   *     BucketName}, {@code Key}; {@code Allow}, {@code Last-Modified}, {@code Retry-After} and
   *     names beginning with {@code x-amz-} become headers instead
   */
  public S3Exception(S3Error error, String message, Map<String, String> details) {
    super(message, null, false, false);
    this.error = error;
    this.details = Map.copyOf(details);
  }

  public S3Error error() {
    return error;
  }

  public Map<String, String> details() {
    return details;
  }
}
