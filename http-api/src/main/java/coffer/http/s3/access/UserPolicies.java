package coffer.http.s3.access;

import coffer.kms.key.KmsTable;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyRules;
import coffer.policy.PolicySyntaxException;
import java.util.List;

/** The validation of identity policies. */
public final class UserPolicies {
  private static final PolicyRules RULES =
      PolicyRules.ofIdentity(
          List.of(S3Table.TABLE, S3ExpressTable.TABLE, KmsTable.table(), StsTable.TABLE));

  private UserPolicies() {}

  /**
   * @throws PolicySyntaxException naming the invalid element
   */
  public static void check(PolicyDocument policy) {
    RULES.check(policy);
  }
}
