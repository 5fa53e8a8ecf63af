package coffer.http.s3.website;

import coffer.http.error.S3Exception;
import coffer.http.server.ErrorResponse;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The page for an error that has no document of the website's own. */
public final class ErrorPage {
  private static final Map<Integer, String> REASONS =
      Map.of(
          400, "Bad Request",
          403, "Forbidden",
          404, "Not Found",
          405, "Method Not Allowed",
          412, "Precondition Failed",
          416, "Requested Range Not Satisfiable",
          500, "Internal Server Error",
          501, "Not Implemented",
          503, "Service Unavailable");

  private ErrorPage() {}

  /** Creates the page; without content for HEAD and for 304. */
  public static S3Response of(S3Exception refused, S3Request request) {
    int status = refused.error().status();
    var message = String.valueOf(refused.getMessage());
    var headers = new LinkedHashMap<String, String>();
    headers.put("x-amz-error-code", refused.error().code());
    headers.put("x-amz-error-message", message);
    if (refused.details().containsKey("Allow")) {
      headers.put("Allow", refused.details().get("Allow"));
    }
    headers.put("Content-Type", "text/html; charset=utf-8");
    if (request.method().equals("HEAD") || status == 304) {
      return S3Response.empty(status).withAll(headers);
    }
    var title = status + " " + REASONS.getOrDefault(status, "Error");
    var html = new StringBuilder("<html>\n<head><title>").append(title);
    html.append("</title></head>\n<body>\n<h1>").append(title).append("</h1>\n<ul>\n");
    item(html, "Code", refused.error().code());
    item(html, "Message", message);
    var details = new TreeMap<>(refused.details());
    details.remove("Allow");
    details.forEach((name, value) -> item(html, name, value));
    item(html, "RequestId", request.requestId());
    item(html, "HostId", ErrorResponse.hostId(request.requestId()));
    html.append("</ul>\n<hr/>\n</body>\n</html>\n");
    var content = new S3Response.Whole(html.toString().getBytes(StandardCharsets.UTF_8));
    return new S3Response(status, headers, content);
  }

  private static void item(StringBuilder html, String name, String value) {
    html.append("<li>").append(escaped(name)).append(": ").append(escaped(value)).append("</li>\n");
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
