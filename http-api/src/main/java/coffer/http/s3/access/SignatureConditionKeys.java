package coffer.http.s3.access;

import static coffer.policy.ConditionKey.maybe;

import coffer.policy.ConditionType;
import coffer.policy.ServiceTable;

/**
 * The condition keys common to S3 and S3 Express: signature, transport and bucket owner.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/AmazonS3/latest/API/bucket-policy-s3-sigv4-conditions.html">Amazon
 *     S3 Signature Version 4 authentication specific policy keys</a>
 */
final class SignatureConditionKeys {
  private static final String VERSION_4 = "AWS4-HMAC-SHA256";
  private static final String VERSION_2 = "AWS";

  private SignatureConditionKeys() {}

  /**
   * Adds the keys to a table.
   *
   * @param service {@code s3} or {@code s3express}
   */
  static ServiceTable.Builder<S3RequestContext> add(
      ServiceTable.Builder<S3RequestContext> table, String service) {
    return table
        .key(service + ":authType", ConditionType.STRING, maybe(S3RequestContext::authType))
        .key(
            service + ":signatureAge", ConditionType.NUMERIC, maybe(S3RequestContext::signatureAge))
        .key(
            service + ":signatureversion",
            ConditionType.STRING,
            maybe(
                of ->
                    of.authType().map(signed -> of.isSignedWithVersion2() ? VERSION_2 : VERSION_4)))
        .key(service + ":TlsVersion", ConditionType.NUMERIC, maybe(S3RequestContext::tlsVersion))
        .key(
            service + ":x-amz-content-sha256",
            ConditionType.STRING,
            maybe(of -> of.header("x-amz-content-sha256")))
        .key(
            service + ":ResourceAccount",
            ConditionType.STRING,
            maybe(S3RequestContext::resourceAccount));
  }
}
