package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.store.event.Origin;
import coffer.store.text.XmlWriter;
import java.util.Set;
import java.util.TreeMap;

/**
 * The error responses of S3: an {@code <Error>} document without a namespace. See the AWS page
 * "Error Responses".
 */
public final class ErrorResponse {
  /** Short, since an overloaded node has made the request wait already. */
  private static final String RETRY_AFTER_SECONDS = "1";

  private static final Set<String> HEADERS = Set.of("Allow", "Last-Modified", "Retry-After");

  private ErrorResponse() {}

  /**
   * Builds the response for an error.
   *
   * @param head whether the method is HEAD, whose responses have no body
   * @param resource the raw path of the request
   */
  public static S3Response of(
      S3Exception refused, boolean head, String resource, String requestId) {
    int status = refused.error().status();
    var headers = new TreeMap<>(refused.details());
    headers.keySet().removeIf(name -> !isHeader(name));
    if (refused.error() == S3Error.SlowDown) {
      headers.putIfAbsent("Retry-After", RETRY_AFTER_SECONDS);
    }
    if (head || status == 304) {
      return S3Response.empty(status).withAll(headers);
    }
    var body = body(refused, resource, requestId);
    return S3Response.xml(status, body).withAll(headers);
  }

  private static boolean isHeader(String detail) {
    return detail.startsWith("x-amz-") || HEADERS.contains(detail);
  }

  /** Builds the XML document only. */
  public static byte[] body(S3Exception refused, String resource, String requestId) {
    var message = refused.getMessage();
    var xml =
        XmlWriter.plainDocument("Error")
            .text("Code", refused.error().code())
            .text("Message", message == null ? refused.error().message() : message);
    var elements = new TreeMap<>(refused.details());
    elements.keySet().removeIf(ErrorResponse::isHeader);
    elements.forEach(xml::text);
    return xml.text("Resource", resource)
        .text("RequestId", requestId)
        .text("HostId", hostId(requestId))
        .bytes();
  }

  /** The value of {@code x-amz-id-2}, which does not identify a host. */
  public static String hostId(String requestId) {
    return Origin.hostId(requestId);
  }
}
