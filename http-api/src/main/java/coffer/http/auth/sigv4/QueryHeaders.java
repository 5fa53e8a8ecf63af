package coffer.http.auth.sigv4;

import coffer.http.wire.S3Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The headers that a presigned URL holds in its query, such as {@code x-amz-meta-a=b} or {@code
 * If-None-Match=*}. Most SDKs put them there, so that whoever uses the URL need not send them.
 */
public final class QueryHeaders {
  private static final Set<String> CONDITIONS = Set.of("if-match", "if-none-match");

  /** The parameters of the signature itself. */
  private static final Set<String> OF_SIGNATURE =
      Set.of(
          "x-amz-algorithm",
          "x-amz-content-sha256",
          "x-amz-credential",
          "x-amz-date",
          "x-amz-expires",
          "x-amz-s3session-token",
          "x-amz-security-token",
          "x-amz-signature",
          "x-amz-signedheaders");

  /**
   * What describes the body, which the signer does not have: the SDK for JavaScript signs the
   * checksum of an empty one. S3 ignores these as well.
   */
  private static final List<String> OF_BODY =
      List.of("x-amz-checksum-", "x-amz-sdk-checksum-", "x-amz-decoded-", "x-amz-trailer");

  private QueryHeaders() {}

  /**
   * Adds them to the headers of a request with a verified signature, which covers the whole query.
   * Headers that the client sends are signed too, and win.
   */
  public static S3Request applied(S3Request request) {
    var headers = request.headers();
    var found = new LinkedHashMap<String, String>();
    for (var parameter : request.query().parameters()) {
      var name = parameter.name().toLowerCase(Locale.ROOT);
      if (isHeader(name) && !headers.has(name)) {
        found.putIfAbsent(name, parameter.value());
      }
    }
    for (var header : found.entrySet()) {
      headers = headers.with(header.getKey(), header.getValue());
    }
    return found.isEmpty() ? request : request.with(headers);
  }

  private static boolean isHeader(String name) {
    if (!name.startsWith("x-amz-")) {
      return CONDITIONS.contains(name);
    }
    return !OF_SIGNATURE.contains(name) && OF_BODY.stream().noneMatch(name::startsWith);
  }
}
