package coffer.http.auth.sigv2;

import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.auth.sigv4.SignedPolicy;
import coffer.http.auth.sigv4.SignedRequest;
import java.util.Map;

/** The fields of a browser upload that is signed with version 2. */
public final class SigV2Policy {
  private static final String ACCESS_KEY_ID = "awsaccesskeyid";
  private static final String SIGNATURE = "signature";

  private SigV2Policy() {}

  /**
   * Whether a form has a signature of version 2, or a part of one.
   *
   * @param fields by name, in lower case
   */
  public static boolean isIn(Map<String, String> fields) {
    return fields.containsKey(ACCESS_KEY_ID) || fields.containsKey(SIGNATURE);
  }

  /** Parses the fields; fails with InvalidArgument if one is missing. */
  public static SignedPolicy parse(Map<String, String> fields) {
    if (fields.containsKey("x-amz-signature")) {
      throw SigV4Errors.twoMechanisms();
    }
    var policy = SignedPolicy.required(fields, "policy", "policy");
    var accessKeyId = SignedPolicy.required(fields, ACCESS_KEY_ID, "AWSAccessKeyId");
    var signature = SignedPolicy.required(fields, SIGNATURE, "signature");
    return new SignedPolicy(
        policy, SignedRequest.ofVersion2(accessKeyId, "", signature.strip(), true));
  }
}
