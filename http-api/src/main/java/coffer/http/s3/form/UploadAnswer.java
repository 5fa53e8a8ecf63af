package coffer.http.s3.form;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.text.PercentCoding;
import coffer.store.text.XmlWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;

/**
 * The response that a form asks for: a redirect to a page, or the status 200, 201 with a document,
 * or 204.
 *
 * @param redirect an absolute HTTP URL
 * @param status used without a redirect
 */
record UploadAnswer(Optional<String> redirect, int status) {

  /**
   * Reads the fields. As on AWS, a redirect that is not a URL and an unknown status are ignored.
   * Fails with InvalidArgument for a redirect with control characters.
   */
  static UploadAnswer of(Form form) {
    var target = form.url("success_action_redirect").or(() -> form.url("redirect"));
    target.ifPresent(UploadAnswer::requireOneLine);
    var status =
        switch (form.field("success_action_status").orElse("")) {
          case "200" -> 200;
          case "201" -> 201;
          default -> 204;
        };
    return new UploadAnswer(target.filter(UploadAnswer::isUrl), status);
  }

  private static void requireOneLine(String target) {
    if (target.chars().anyMatch(c -> c < ' ' || c == 0x7F)) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "The field 'success_action_redirect' holds control characters.",
          Map.of("ArgumentName", "success_action_redirect"));
    }
  }

  private static boolean isUrl(String target) {
    try {
      var url = new URI(target);
      var scheme = url.getScheme();
      return url.getHost() != null
          && ("http".equalsIgnoreCase(scheme) || "https".equalsIgnoreCase(scheme));
    } catch (URISyntaxException none) {
      return false;
    }
  }

  /**
   * Creates the response.
   *
   * @param request the form's request
   * @param stored the response of PutObject
   */
  S3Response to(S3Request request, String bucket, String key, S3Response stored) {
    var etag = stored.headers().getOrDefault("ETag", "");
    if (redirect.isPresent()) {
      return new S3Response(303, stored.headers(), new S3Response.Empty())
          .with("Location", location(redirect.get(), bucket, key, etag));
    }
    var location = location(request, key);
    if (status != 201) {
      return new S3Response(status, stored.headers(), new S3Response.Empty())
          .with("Location", location);
    }
    var xml =
        XmlWriter.plainDocument("PostResponse")
            .text("Location", location)
            .text("Bucket", bucket)
            .text("Key", key)
            .text("ETag", etag)
            .bytes();
    return S3Response.xml(status, xml).withAll(stored.headers()).with("Location", location);
  }

  private static String location(String page, String bucket, String key, String etag) {
    int hash = page.indexOf('#');
    var fragment = hash < 0 ? "" : page.substring(hash);
    var url = hash < 0 ? page : page.substring(0, hash);
    return url
        + (url.indexOf('?') < 0 ? '?' : '&')
        + "bucket="
        + PercentCoding.encode(bucket, false)
        + "&key="
        + PercentCoding.encode(key, false)
        + "&etag="
        + PercentCoding.encode(etag, false)
        + fragment;
  }

  /** The URL of the object, by the same host and style as the form's. */
  private static String location(S3Request request, String key) {
    var path = request.rawPath();
    return (request.tls() ? "https://" : "http://")
        + request.headers().first("host").orElse("")
        + path
        + (path.endsWith("/") ? "" : "/")
        + PercentCoding.encode(key, true);
  }
}
