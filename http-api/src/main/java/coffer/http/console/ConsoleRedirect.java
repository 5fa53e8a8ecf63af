package coffer.http.console;

import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;

/** The redirect to the console for a person who opens the server's address in a browser. */
public final class ConsoleRedirect {
  /** The path of the console's page. */
  public static final String PATH = "/-/console/";

  /** How {@code HttpURLConnection} of older JDKs begins its default {@code Accept} header. */
  private static final String JAVA_ACCEPT = "text/html, image/gif, image/jpeg";

  private ConsoleRedirect() {}

  /** Whether a request asks for the root as a web page, with nothing that an S3 client sends. */
  public static boolean appliesTo(S3Request request) {
    if (request.bucket().isPresent()
        || !request.method().equals("GET")
        || !request.rawQuery().isEmpty()) {
      return false;
    }
    var headers = request.headers();
    var accept = headers.first("accept").orElse("");
    return accept.contains("text/html")
        && !accept.startsWith(JAVA_ACCEPT)
        && !headers.has("authorization")
        && headers.startingWith("x-amz-").isEmpty();
  }

  /** The redirect, which no cache may keep, as S3 clients ask for the same URL. */
  public static S3Response response() {
    return S3Response.empty(302).with("Location", PATH).with("Cache-Control", "no-store");
  }
}
