package coffer.http.server.load;

import coffer.http.wire.Connection;
import coffer.http.wire.S3Request;

/**
 * What the queues know of a request.
 *
 * @param account of the caller
 * @param bucket empty for none
 * @param retries how often the client says that it has sent the request before
 * @param arrivedAt in nanoseconds of a monotonic clock
 */
record Applicant(
    String account, String bucket, int retries, long arrivedAt, Connection connection) {
  private static final String ATTEMPT = "attempt=";

  /** This is more than a client can claim, so a transfer in progress goes ahead of new requests. */
  private static final int RETRIES_OF_RETURNING = 11;

  static Applicant of(S3Request request, String account, long now) {
    int retries = request.headers().first("amz-sdk-request").map(Applicant::retries).orElse(0);
    // The client's timeout has run while its connection was waiting.
    long arrivedAt = now - request.connection().queuedNanos();
    return new Applicant(
        account, request.bucket().orElse(""), retries, arrivedAt, request.connection());
  }

  /** The same request, when it wants back the place that it gave up for a slow client. */
  Applicant returning(long now) {
    return new Applicant(account, bucket, RETRIES_OF_RETURNING, now, connection);
  }

  boolean isReturning() {
    return retries == RETRIES_OF_RETURNING;
  }

  /** Reads the header of the AWS SDKs, such as {@code attempt=2; max=3}; 9 counts for all above. */
  static int retries(String header) {
    int attempt = 0;
    int at = header.indexOf(ATTEMPT);
    for (at = at < 0 ? header.length() : at + ATTEMPT.length(); at < header.length(); at++) {
      int digit = header.charAt(at) - '0';
      if (digit < 0 || digit > 9) {
        break;
      }
      attempt = Math.min(10, attempt * 10 + digit);
    }
    return Math.max(0, attempt - 1);
  }
}
