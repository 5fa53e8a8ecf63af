package coffer.http.auth.sigv4;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.text.Ascii;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The signed policy of a browser upload, not yet verified. See the AWS page "Authenticating
 * Requests in Browser-Based Uploads Using POST (AWS Signature Version 4)".
 *
 * @param base64 the policy as in the form, which is what is signed
 */
public record SignedPolicy(String base64, SignedRequest signature) {
  private static final String POLICY = "policy";
  private static final String ALGORITHM = "x-amz-algorithm";
  private static final String SIGNATURE = "x-amz-signature";
  private static final int SIGNATURE_CHARS = 64;

  /**
   * Parses the fields of a form; empty if it is anonymous. Fails with InvalidArgument if a field is
   * missing.
   *
   * @param fields by name, in lower case
   */
  public static Optional<SignedPolicy> parse(Map<String, String> fields) {
    if (!fields.containsKey(POLICY) && !fields.containsKey(SIGNATURE)) {
      return Optional.empty();
    }
    var policy = required(fields, POLICY, "policy");
    var signature = required(fields, SIGNATURE, "X-Amz-Signature");
    if (!required(fields, ALGORITHM, "X-Amz-Algorithm").equals(HeaderAuth.ALGORITHM)) {
      throw invalid(ALGORITHM, "X-Amz-Algorithm only supports \"AWS4-HMAC-SHA256\".");
    }
    var date = required(fields, "x-amz-date", "X-Amz-Date");
    if (!Credential.isDate(date)) {
      throw invalid(
          "x-amz-date", "X-Amz-Date must be in the ISO8601 Long Format \"yyyyMMdd'T'HHmmss'Z'\".");
    }
    if (signature.length() != SIGNATURE_CHARS || !Ascii.only(signature, Ascii::isLowerHex)) {
      throw new S3Exception(S3Error.SignatureDoesNotMatch);
    }
    var credential = credential(required(fields, "x-amz-credential", "X-Amz-Credential"), date);
    return Optional.of(
        new SignedPolicy(
            policy,
            new SignedRequest(
                credential.accessKeyId(),
                date,
                credential.date(),
                credential.region(),
                credential.service(),
                List.of(),
                signature,
                Optional.ofNullable(fields.get("x-amz-s3session-token")),
                true)));
  }

  private static Credential credential(String text, String date) {
    try {
      return Credential.parse(text, date, true);
    } catch (S3Exception malformed) {
      throw SigV4Errors.ofForm(malformed);
    }
  }

  /**
   * Returns a field of a form; fails with InvalidArgument if it is missing.
   *
   * @param shown the name as AWS writes it
   */
  public static String required(Map<String, String> fields, String name, String shown) {
    var value = fields.get(name);
    if (value == null) {
      throw invalid(
          shown,
          "Bucket POST must contain a field named '"
              + shown
              + "'.  If it is specified, please check the order of the fields.");
    }
    return value;
  }

  private static S3Exception invalid(String name, String message) {
    return new S3Exception(S3Error.InvalidArgument, message, Map.of("ArgumentName", name));
  }
}
