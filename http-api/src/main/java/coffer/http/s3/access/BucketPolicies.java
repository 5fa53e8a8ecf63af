package coffer.http.s3.access;

import coffer.policy.PolicyDocument;
import coffer.policy.PolicyRules;
import coffer.policy.PolicySyntaxException;

/** The validation of bucket policies. */
public final class BucketPolicies {
  private static final PolicyRules GENERAL_PURPOSE = PolicyRules.ofBucket(S3Table.TABLE);
  private static final PolicyRules DIRECTORY = PolicyRules.ofBucket(S3ExpressTable.TABLE);

  private BucketPolicies() {}

  /**
   * @param arn the ARN of the bucket
   * @throws PolicySyntaxException naming the invalid element
   */
  public static void check(PolicyDocument policy, String arn, boolean directory) {
    if (directory) {
      // Only identity policies apply to other actions, so that a Deny here would have no effect.
      policy.requireActions("s3express:CreateSession");
      DIRECTORY.check(policy, arn, resource -> resource.equals("*") || resource.equals(arn));
    } else {
      GENERAL_PURPOSE.check(policy, arn, resource -> isOf(resource, arn));
    }
  }

  /**
   * Checks the policy of an access point.
   *
   * @param arn the ARN of the access point
   * @throws PolicySyntaxException naming the invalid element
   */
  public static void checkAccessPoint(PolicyDocument policy, String arn, boolean directory) {
    if (directory) {
      check(policy, arn, true);
    } else {
      GENERAL_PURPOSE.check(
          policy, arn, resource -> resource.equals(arn) || resource.startsWith(arn + "/"));
    }
  }

  /**
   * Whether the resource is the bucket, its objects, or a pattern that begins with the bucket's
   * ARN.
   */
  private static boolean isOf(String resource, String arn) {
    return resource.startsWith(arn)
        && (resource.length() == arn.length()
            || resource.charAt(arn.length()) == '/'
            || resource.charAt(arn.length()) == '*');
  }
}
