package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The error messages of AWS for malformed authentication, which differ between header and query
 * authentication.
 */
public final class SigV4Errors {
  /** The longest text to sign that an error returns. */
  private static final int TEXT_CHARS_MAX = 8192;

  private static final HexFormat BYTES = HexFormat.ofDelimiter(" ");

  /** Parts of the names of secret headers and parameters. */
  private static final List<String> SECRETS =
      List.of("customer-key", "security-token", "session-token");

  private SigV4Errors() {}

  static S3Exception malformed(boolean presigned, String what) {
    return malformed(presigned, what, Map.of());
  }

  static S3Exception malformed(boolean presigned, String what, Map<String, String> details) {
    return presigned
        ? new S3Exception(S3Error.AuthorizationQueryParametersError, what, details)
        : new S3Exception(
            S3Error.AuthorizationHeaderMalformed,
            "The authorization header is malformed; " + what,
            details);
  }

  static S3Exception credential(boolean presigned, String what) {
    return credential(presigned, what, Map.of());
  }

  static S3Exception credential(boolean presigned, String what, Map<String, String> details) {
    return malformed(
        presigned,
        presigned ? "Error parsing the X-Amz-Credential parameter; " + what : what,
        details);
  }

  /**
   * Turns the error about the credential of a presigned URL into that of a form, which has no
   * query.
   */
  static S3Exception ofForm(S3Exception credential) {
    var details = new HashMap<>(credential.details());
    details.put("ArgumentName", "X-Amz-Credential");
    return new S3Exception(
        S3Error.InvalidArgument, String.valueOf(credential.getMessage()), details);
  }

  /** The error for a request with more than one signature. */
  public static S3Exception twoMechanisms() {
    return new S3Exception(
        S3Error.InvalidArgument,
        "Only one auth mechanism allowed; only the X-Amz-Algorithm query parameter, Signature query"
            + " string parameter or the Authorization header should be specified",
        Map.of("ArgumentName", "Authorization"));
  }

  /**
   * The error for a signature that is not that of the request, with the texts that the client
   * should have signed. Those that hold a customer key or a session token are left out.
   *
   * @param canonical the canonical request of version 4
   */
  public static S3Exception mismatch(
      SignedRequest signed, String toSign, Optional<String> canonical) {
    var details = new HashMap<String, String>();
    details.put("AWSAccessKeyId", signed.accessKeyId());
    details.put("SignatureProvided", signed.signature());
    addText(details, "StringToSign", toSign);
    canonical.ifPresent(text -> addText(details, "CanonicalRequest", text));
    return new S3Exception(
        S3Error.SignatureDoesNotMatch, S3Error.SignatureDoesNotMatch.message(), details);
  }

  private static void addText(Map<String, String> details, String name, String text) {
    var lower = text.toLowerCase(Locale.ROOT);
    if (text.length() <= TEXT_CHARS_MAX && SECRETS.stream().noneMatch(lower::contains)) {
      details.put(name, text);
      details.put(name + "Bytes", BYTES.formatHex(text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /** The error of services and buckets that do not support signature version 2. */
  public static S3Exception oldVersion() {
    return new S3Exception(
        S3Error.InvalidRequest,
        "The authorization mechanism you have provided is not supported. Please use"
            + " AWS4-HMAC-SHA256.");
  }

  /** The same for a part of a request that Signature Version 2 does not protect. */
  public static S3Exception oldVersion(String unprotected) {
    return new S3Exception(
        S3Error.InvalidRequest,
        "%s Signature Version 2 does not protect %s."
            .formatted(oldVersion().getMessage(), unprotected));
  }
}
