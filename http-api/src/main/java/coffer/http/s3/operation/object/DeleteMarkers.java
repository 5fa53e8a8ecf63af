package coffer.http.s3.operation.object;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.VersionIds;
import coffer.http.wire.S3Request;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;

/**
 * The error responses for delete markers: 404 for reads of the latest version, 405 for requests
 * with the marker's version ID and for changes. See the AWS page "Working with delete markers".
 */
public final class DeleteMarkers {
  private static final String MODIFIED = "Last-Modified";

  private DeleteMarkers() {}

  /** Whether a delete marker caused the error. */
  static boolean isCauseOf(S3Exception refused) {
    return refused.details().containsKey(VersionIds.DELETE_MARKER);
  }

  /**
   * Converts the error to that of S3.
   *
   * @param refused NoSuchKey or MethodNotAllowed, with the marker's details from the index
   */
  public static S3Exception toResponse(S3Request request, S3Exception refused) {
    var details = new HashMap<>(refused.details());
    var modified = details.remove(MODIFIED);
    if (refused.error() != S3Error.MethodNotAllowed) {
      return new S3Exception(refused.error(), refused.error().message(), details);
    }
    if (modified != null) {
      details.put(MODIFIED, header(modified));
    }
    details.remove("Key");
    details.put("Allow", "DELETE");
    details.put("Method", request.method());
    details.put("ResourceType", "DeleteMarker");
    return new S3Exception(refused.error(), refused.error().message(), details);
  }

  /**
   * Converts the error for an operation that a delete marker rejects even as the latest version.
   */
  public static S3Exception notAllowed(S3Request request, S3Exception refused) {
    return toResponse(
        request,
        new S3Exception(
            S3Error.MethodNotAllowed, S3Error.MethodNotAllowed.message(), refused.details()));
  }

  /** Converts the date, which the index stores in ISO 8601. */
  private static String header(String modified) {
    try {
      return HttpDates.header(Instant.parse(modified));
    } catch (DateTimeException alreadyAHeader) {
      return modified;
    }
  }
}
