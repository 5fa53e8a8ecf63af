package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;

/**
 * The handler of requests that Pekko HTTP cannot parse, which responds with S3 errors. Referenced
 * in the settings by name and instantiated by Pekko HTTP.
 */
public final class ParseErrors extends ParsingErrorHandler {
  private static final String INVALID_LENGTH =
      "The length of the request body is invalid: send either one Content-Length header with a"
          + " number, or Transfer-Encoding: chunked";

  @Override
  public HttpResponse handle(
      StatusCode status, ErrorInfo error, LoggingAdapter log, ServerSettings settings) {
    var refused =
        switch (status.intValue()) {
          case 413 -> new S3Exception(S3Error.EntityTooLarge);
          case 414 ->
              new S3Exception(
                  S3Error.InvalidURI,
                  "The request target has more than "
                      + WireSettings.URI_CHARS_MAX
                      + " characters.");
          case 431 -> new S3Exception(S3Error.RequestHeaderSectionTooLarge);
          case 501 -> new S3Exception(S3Error.MethodNotAllowed);
          default -> invalid(error.summary());
        };
    var requestId = Exchange.newRequestId();
    return Responses.toPekko(ErrorResponse.of(refused, false, "", requestId), requestId);
  }

  private static S3Exception invalid(String summary) {
    if (summary.contains("request-target")) {
      return new S3Exception(S3Error.InvalidURI);
    }
    if (summary.contains("configured limit") && summary.endsWith(" headers")) {
      return new S3Exception(S3Error.RequestHeaderSectionTooLarge);
    }
    return summary.contains("Content-Length") || summary.contains("Transfer-Encoding")
        ? new S3Exception(S3Error.InvalidRequest, INVALID_LENGTH)
        : new S3Exception(S3Error.InvalidRequest);
  }
}
