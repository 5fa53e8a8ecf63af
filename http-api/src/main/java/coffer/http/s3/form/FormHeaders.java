package coffer.http.s3.form;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.http.wire.Tagging;
import coffer.store.object.TagSet;
import coffer.store.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The headers of PutObject that the fields of a form stand for. All other fields are ignored, as
 * are the headers of the form itself except those about the browser.
 */
final class FormHeaders {
  private static final List<String> OF_BROWSER = List.of("host", "user-agent", "referer", "origin");

  private static final Set<String> SAME =
      Set.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-md5",
          "content-type",
          "expires",
          "x-amz-security-token",
          "x-amz-server-side-encryption",
          "x-amz-storage-class",
          "x-amz-website-redirect-location");

  private static final List<String> PREFIXES =
      List.of(
          "x-amz-checksum-",
          "x-amz-grant-",
          "x-amz-meta-",
          "x-amz-object-lock-",
          "x-amz-server-side-encryption-");

  private static final String TOKEN_MARKS = "!#$%&'*+.^_`|~-";

  private FormHeaders() {}

  /** Converts the fields; fails with InvalidArgument, or for tags like {@link Tagging#parse}. */
  static Headers of(Form form, Headers request) {
    var headers = new LinkedHashMap<String, List<String>>();
    for (var name : OF_BROWSER) {
      if (request.has(name)) {
        headers.put(name, request.all(name));
      }
    }
    for (var name : form.fields().keySet()) {
      var value = form.field(name).orElseThrow();
      switch (name) {
        case "acl", "x-amz-acl" -> {
          if (!value.isBlank()) {
            put(headers, "x-amz-acl", value);
          }
        }
        case "tagging" ->
            put(
                headers,
                TagSet.HEADER,
                Tagging.parse(value.getBytes(StandardCharsets.UTF_8), TagSet.OF_OBJECT_MAX)
                    .header());
        default -> {
          if (SAME.contains(name) || PREFIXES.stream().anyMatch(name::startsWith)) {
            put(headers, name, value);
          }
        }
      }
    }
    return new Headers(headers);
  }

  private static void put(Map<String, List<String>> headers, String name, String value) {
    if (!Ascii.only(name, c -> Ascii.isLowerOrDigit(c) || TOKEN_MARKS.indexOf(c) >= 0)) {
      throw invalid(name, "The form has a field whose name cannot be that of a header.");
    }
    for (int at = 0; at < value.length(); at++) {
      char c = value.charAt(at);
      if (c < ' ' && c != '\t' || c == 0x7F) {
        throw invalid(name, "The field '" + name + "' holds control characters.");
      }
    }
    if (headers.putIfAbsent(name, List.of(value.strip())) != null) {
      throw invalid(name, "The form has two fields for the header '" + name + "'.");
    }
  }

  private static S3Exception invalid(String name, String message) {
    return new S3Exception(S3Error.InvalidArgument, message, Map.of("ArgumentName", name));
  }
}
