package coffer.http.s3.operation.object;

import coffer.http.error.S3Exception;
import coffer.http.s3.header.CopySourceHeader;
import coffer.http.s3.header.NumberParameters;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.VersionIds;
import coffer.http.wire.Headers;
import coffer.store.text.PercentCoding;
import java.util.Optional;

/**
 * The validated source of a copy, parsed once for both the authorization and the read.
 *
 * @param bucket a bucket, or an access point by alias or ARN
 */
public record CopySource(String bucket, String key, Optional<String> versionId) {
  private static final String HEADER = CopySourceHeader.NAME;

  /** Separates the ARN of an access point from the key. */
  private static final String OBJECT = "/object/";

  public static CopySource of(Headers headers) {
    return parse(headers.first(HEADER).orElse(""));
  }

  static CopySource parse(String header) {
    CopySourceHeader named;
    try {
      named = CopySourceHeader.parse(header);
    } catch (S3Exception notAnEncoding) {
      throw invalidEncoding(header, HEADER);
    }
    var decoded = named.path();
    var version = named.versionId().map(VersionIds::check);
    int slash = endOfBucket(decoded);
    int key = slash + (decoded.startsWith("arn:") ? OBJECT.length() : 1);
    if (slash <= 0 || key >= decoded.length()) {
      throw NumberParameters.invalid(
          HEADER,
          header,
          "Copy Source must mention the source bucket and key: sourcebucket/sourcekey");
    }
    return new CopySource(
        decoded.substring(0, slash), ObjectKeys.check(decoded.substring(key)), version);
  }

  /**
   * Where the bucket ends: at the first slash, or at {@code /object/} after the ARN of an access
   * point.
   */
  private static int endOfBucket(String path) {
    int slash = path.indexOf('/');
    return path.startsWith("arn:") && slash > 0 ? path.indexOf(OBJECT, slash + 1) : slash;
  }

  /**
   * Decodes {@code %XX} once and keeps {@code +}. Fails with InvalidArgument for invalid escapes or
   * invalid UTF-8.
   */
  static String percentDecoded(String text, String header) {
    return PercentCoding.decode(text, false).orElseThrow(() -> invalidEncoding(text, header));
  }

  private static S3Exception invalidEncoding(String text, String header) {
    return NumberParameters.invalid(header, text, "Invalid copy source encoding.");
  }
}
